"""Members on loopback, alone or in clusters. Member n has the two ports from PORT + 2n - 2 on."""

import os
import shutil
import time
from collections.abc import Callable, Sequence
from pathlib import Path
from typing import Self, TypedDict, Unpack

from harness.case import BIN, CALLED_IN, PORT, ROOT, broken, require, skip, until
from harness.pages import forged
from harness.processes import Variables, Word, kill, run, tool
from harness.servers import Json, Server

EXISTING = "--initial-cluster-state=existing"
FULL = {"BINNACLE_AUTOPILOT": "full"}
SLOW_ELECTIONS = ("--heartbeat-interval=500", "--election-timeout=5000")
SLOWSYNC = ROOT / "proof/interop/slowsync"


def memory(mib: int, java: str = "-XX:TieredStopAtLevel=1") -> dict[str, str]:
    """The variables for a member under a memory limit. It has no AOT cache, and by default no optimising compiler."""
    return {"BINNACLE_JAVA_OPTS": f"-XX:MaxRAM={mib}m {java}", "BINNACLE_AOT": "off"}


def real(release: int) -> Path:
    """The server of real etcd 3.5, 3.6 or 3.7, given as 35, 36 or 37."""
    folder = os.environ.get(f"BINNACLE_ETCD{release}") or ROOT / f"proof/interop/target/etcd{release}"
    program = CALLED_IN / folder / "server"
    return program if program.exists() else skip(f"{program}; run bin/prove etcd")


class Options(TypedDict, total=False):
    name: str
    env: Variables
    program: Path
    before: Sequence[Word]  # a command that runs the program, such as prlimit
    sync_seconds: float  # puts the member on a disk whose syncs can be delayed, at first by so much
    timeout: float  # 2 s by default, since a member without a quorum keeps a request waiting


class Member(Server):
    """A member, with the flags and options that hold for each of its starts."""

    def __init__(self, n: int, *flags: str, **options: Unpack[Options]) -> None:
        super().__init__(options.get("name", f"m{n}"), "127.0.0.1", PORT + 2 * n - 2, options.get("timeout", 2))
        self.flags = flags
        self.env = dict(options.get("env", {}))
        self.program = options.get("program", BIN / "etcd")
        self.before = options.get("before", ())
        self.data = Path(self.name)
        self.peer_port = self.port + 1
        self.peer_url = f"http://127.0.0.1:{self.peer_port}"  # where the others are told to find it
        self.cluster: Sequence[Member] = [self]
        if "sync_seconds" in options:
            if not run(SLOWSYNC, "/dev/null", "true").ok:
                skip("a way to delay syncs")
            self.before = (SLOWSYNC, f"{self.name}.delay")
            self.delay_syncs(options["sync_seconds"])

    def identity(self, cluster: Sequence[Member] = ()) -> list[str]:
        """The flags that name the member, its directory and its cluster, for a start or a restore."""
        named = ",".join(f"{each.name}={each.peer_url}" for each in cluster or self.cluster)
        own = [f"--name={self.name}", f"--data-dir={self.data}", f"--initial-advertise-peer-urls={self.peer_url}"]
        return [*own, f"--initial-cluster={named}"]

    def start(self, *flags: str, cluster: Sequence[Member] = (), env: Variables | None = None) -> Self:
        """Starts the member, and does not wait. What is given here overrides the usual settings for this start."""
        urls = [f"--listen-client-urls={self.url}", f"--advertise-client-urls={self.url}"]
        urls.append(f"--listen-peer-urls=http://127.0.0.1:{self.peer_port}")
        words = [*self.before, self.program, *self.identity(cluster), *urls, *self.flags, *flags]
        return self.launch(words, {**self.env, **(env or {})})

    def comes_up(self, seconds: float = 90) -> bool:
        """Waits until the member is ready for clients or has exited, and sends no request."""
        until(lambda: self.exited() or self.logged("ready to serve client requests"), seconds, pause=0.1)
        return not self.exited() and self.logged("ready to serve client requests") > 0

    def up(self) -> Self:
        self.require(self.comes_up(), "did not start")
        return self

    def is_healthy_within(self, seconds: float) -> bool:
        settled = until(lambda: self.exited() or self.request("/health", timeout=3).ok, seconds)
        return bool(settled) and not self.exited()

    def add(self, other: Member, learner: bool = False, seconds: float = 30) -> None:
        self.insist("cluster/member/add", seconds, peerURLs=[other.peer_url], isLearner=learner)

    def listing(self, other: Member) -> Json:
        """What this member's list says of another, or nothing."""
        return next((each for each in self.members() if each["peerURLs"] == [other.peer_url]), {})

    def restore(self, snapshot: str) -> None:
        """Kills the member, and replaces its data as etcd's manual does."""
        wipe(self)
        tool("etcdutl", "snapshot", "restore", snapshot, *self.identity()).require()

    def snapshot_disk(self) -> None:
        """Copies the running member's data. A disk snapshot keeps a file's time of creation, as a hard link does."""
        self.pause()
        time.sleep(0.2)  # for writes that have begun
        run("cp", "-a", "--sparse=always", self.data, f"{self.data}.disk").require()
        if (guard := self.data / "member/guard.json").exists():
            copy = Path(f"{self.data}.disk/member/guard.json")
            copy.unlink()
            copy.hardlink_to(guard)
        self.resume()

    def roll_back_disk(self) -> None:
        wipe(self)
        Path(f"{self.data}.disk").rename(self.data)

    def alter_database(self, old: bytes, new: bytes) -> None:
        """Replaces bytes in the file of a stopped member, in place, as a bad disk would."""
        database = self.data / "member/snap/db"
        database.write_bytes(database.read_bytes().replace(old, new))

    def forge_database(self, old: bytes, new: bytes) -> None:
        """Like alter_database, but as bad memory would: the pages' checksums match. An idle member may be running."""
        with (self.data / "member/snap/db").open("r+b") as database:
            altered = forged(database.read(), old, new)
            database.seek(0)
            database.write(altered)

    def delay_syncs(self, seconds: float) -> None:
        written = Path(f"{self.name}.next")
        written.write_text(str(int(seconds * 1_000_000)))
        written.rename(f"{self.name}.delay")

    def fill_quota(self, key: Callable[[int], str]) -> None:
        """Puts values of 30 kB until one is refused."""
        for n in range(1, 5000):
            if not self.put(key(n), os.urandom(30_000)):
                return
            time.sleep(0.005)
        broken("the quota was never reached")


def sole(*flags: str, **options: Unpack[Options]) -> Member:
    """Starts a cluster of one, which has 30 s for each answer and has taken no write yet."""
    options.setdefault("timeout", 30)
    return Member(1, *flags, **options).start().up()


def members(size: int, *flags: str, **options: Unpack[Options]) -> list[Member]:
    """The members of a new cluster, not yet started."""
    made = [Member(n, *flags, **options) for n in range(1, size + 1)]
    for each in made:
        each.cluster = made
    return made


def cluster(size: int, *flags: str, **options: Unpack[Options]) -> list[Member]:
    """Starts a cluster, and returns once each member has taken a write."""
    made = members(size, *flags, **options)
    serving(*[each.start() for each in made])
    return made


def serving(*started: Member) -> None:
    """Waits until each member has taken a write of the key "k"."""
    for each in started:
        each.write(seconds=60)


def leader_first(among: Sequence[Member]) -> list[Member]:
    leader = require(until(lambda: next(filter(Member.leads, among), None), 30), "nobody leads")
    return [leader, *(each for each in among if each is not leader)]


def wipe(*lost: Member) -> None:
    """Kills the members, and deletes their data."""
    kill(*lost)
    for each in lost:
        shutil.rmtree(each.data, ignore_errors=True)
