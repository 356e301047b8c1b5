"""Standbys, and the audit logs that they and other members write."""

import json
import shlex
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Unpack

from harness.case import PORT, expect, until
from harness.members import Member, Options
from harness.network import Line
from harness.processes import Result
from harness.servers import Json, Server

SHORT_LOG = ("--snapshot-count=20", "--snapshot-catchup-entries=5")


class Standby(Member):
    """A member that is started with the variables that `binnacle member add-standby` has printed."""

    def __init__(self, n: int, **options: Unpack[Options]) -> None:
        options.setdefault("name", f"far{n}")
        super().__init__(n, **options)

    def identity(self, cluster: Sequence[Member] = ()) -> list[str]:
        return [f"--data-dir={self.data}"]

    def behind_line(self, port: int = PORT + 8) -> Line:
        line = Line(port, self.peer_port)
        self.peer_url = line.url
        return line

    def ask_to_join(self, voter: Server, *flags: str) -> Result:
        return voter.binnacle("member", "add-standby", self.name, f"--peer-urls={self.peer_url}", *flags)

    def add_to(self, voter: Server, *flags: str) -> None:
        """Asks again while the voters have been connected too briefly, and takes the printed variables."""
        added = until(lambda: None if "unhealthy cluster" in (run := self.ask_to_join(voter, *flags)).text else run, 30)
        printed = expect(added, "the cluster stays too unhealthy for a standby").expect()
        self.env |= dict(word.split("=", 1) for word in shlex.split(printed, comments=True))

    def join(self, voter: Server, *flags: str) -> None:
        self.add_to(voter, *flags)
        self.start().follows()

    def report(self) -> Json:
        text = self.page("/standby")
        return json.loads(text) if text.startswith("{") else {}

    def follows(self) -> None:
        """Expects that the standby catches up with the moment of this call."""
        since = time.monotonic()
        current = until(lambda: (time.monotonic() - since) * 1000 > self.report().get("lagMillis", 1e9), 90)
        self.expect(current, "does not follow")

    def admits_lag(self) -> None:
        self.expect(until(lambda: self.report().get("lagMillis", 0) > 10_000, 40), "claims to be current")

    def transfers(self) -> int:
        return self.logged('"receiving database snapshot"')

    def receives(self) -> None:
        self.require(until(self.transfers, 90), "needs no database")

    def compares(self, voter: Server, finding: str) -> None:
        """Expects a field of the report after two compactions, at which the standby compares its hash."""
        voter.compact()
        voter.compact()
        expect(until(lambda: self.report()[finding], 30), f"no {finding} in {self.report()}")


def fill(voter: Server, keys: int, size: int = 150_000) -> None:
    for n in range(keys):
        voter.expect(voter.put(f"key{n}", "x" * size), "refuses a write")


def takeover(advice: str) -> list[str]:
    """The words of the command that the doctor has printed for a take-over."""
    return shlex.split(next(line for line in advice.splitlines() if line.startswith("    binnacle recover")))


def records(audit_log: str) -> list[Json]:
    file = Path(audit_log)
    return [json.loads(line) for line in file.read_text().split("\n")[:-1]] if file.exists() else []
