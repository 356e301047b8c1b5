"""Real etcd 3.5 to 3.7 reads, writes and defragments a file with checksums, and Binnacle then raises no false alarm.

It gives etcd's pages their checksums by itself. etcd's defragmentation also frees a damaged file of them.
The file has pages that were joined for a checksum, the log has records that count their zeros, and one turn of each
program ends with a kill.
A second member keeps the cluster at etcd's version. No counterpart in etcd.
"""

import os
from collections.abc import Callable
from pathlib import Path

from harness import BIN, Member, cluster, end, kill, real, run, stop, tool, until, wipe

WITHOUT = "binnacle_db_without_checksums_bytes"
HALF_PAGE = 1990  # two records with such a value leave no room for a checksum


def take_turns(etcd: Path) -> None:
    witness, member = cluster(2, program=etcd, timeout=30)
    database = member.data / "member/snap/db"
    values: dict[str, str] = {}

    def swap(program: Path, ending: Callable[[Member], object] = stop) -> Member:
        """Checks the file, starts the program on it, and writes values that share a page, fill one and overflow it."""
        ending(member)
        run(real(37).with_name("bbolt"), "check", database).expect(0, "OK")
        tool("etcdutl", "snapshot", "status", database).expect(0)
        member.program = program
        member.start().up().write(seconds=60)  # waits out an election, which would fail a read
        member.expect(all(member.get(key) == value for key, value in values.items()), f"has other values as {program}")
        mixed = [os.urandom(size).hex() for size in (40, 1000, 6000) * 10]
        for value in mixed + ["zeros".center(HALF_PAGE, "\0")] * 15:
            values[key := f"/{len(values):03}"] = value
            member.write(key, value, seconds=30)
        return member

    def await_checksums() -> None:
        member.expect(until(lambda: member.metric(WITHOUT) == 0, 90), "adds no checksums")
        member.expect(not member.metric("binnacle_damaged_page") and not member.logged("damaged"), "sees damage")

    swap(BIN / "etcd")
    swap(etcd, kill)
    swap(BIN / "etcd", kill)
    await_checksums()
    swap(etcd).etcdctl("defrag", "--command-timeout=30s").require()
    swap(BIN / "etcd")
    await_checksums()
    stop(member)
    old = values["/001"].encode()  # lies in a page that etcd's defragmentation wrote
    member.alter_database(old, b"x" + old[1:])
    tool("etcdutl", "snapshot", "status", database).expect(2, "does not match its checksum")
    run(etcd.with_name("etcdutl"), "defrag", f"--data-dir={member.data}").require()
    tool("etcdutl", "snapshot", "status", database).expect(0)
    wipe(witness, member)


for release in (35, 36, 37):
    take_turns(real(release))
end(True, "etcd 3.5, 3.6 and 3.7 took turns with Binnacle on one file, which got its checksums back each time")
