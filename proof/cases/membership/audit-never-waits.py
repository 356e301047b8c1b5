"""A member starts, serves and stops although its audit log cannot be opened, or is a pipe that nobody reads.

It declares what it has lost, and rotation bounds the files. No counterpart in etcd.
"""

# @Covers(seconds = 60, paths = {"serving/audit/", "api/audit/", "log/Audit", "log/RotatingFile",
#     "console/AuditCommand", "source/AuditFiles"})

import os
from pathlib import Path

from harness import Member, Process, end, expect, puts, serving, stop, tool, until
from harness.standbys import records


def flood(transactions: int) -> None:
    for _ in range(transactions):
        member.expect(member.call("kv/txn", success=puts(f"{n:0250}" for n in range(128))), "refuses a write")


def dropped() -> float:
    return member.metric("binnacle_audit_dropped_total")


def overflows() -> bool:
    before = dropped()
    flood(50)
    return dropped() - before > 75  # 50 of them can be connections, which are dropped first


def rotates_to_ten_files() -> bool:
    flood(1)
    return len(os.listdir("logs")) == 10


os.mkfifo("pipe")
member = Member(1)
serving(member.start(env={"BINNACLE_AUDIT_LOG": "pipe"}))
expect(until(overflows, 120), "no change is dropped")
expect("audit records since its start" in member.binnacle("doctor").text, "the doctor has no note")
reader = Process("reader").launch(["cat", "pipe"])
expect(until(lambda: member.put() and reader.logged('"op":"gap"'), 60), "no line names the gap")
tool("binnacle", "audit", "k", reader.log_file).expect(2, "Gap: entries")
reader.pause()
flood(10)
stop(member, seconds=20)

Path("logs").touch()
serving(member.start(env={"BINNACLE_AUDIT_LOG": "logs/audit.log", "BINNACLE_AUDIT_MEGABYTES": "2"}))
expect(until(dropped, 20), "a failed write is not counted")
Path("logs").unlink()
goes_on = until(lambda: member.put() and any(each["op"] == "put" for each in records("logs/audit.log")), 20)
expect(goes_on, "the log does not go on")
tool("binnacle", "audit", "k", "logs").expect(2, "Gap: entries")  # although the start is lost too
flood(150)
expect(until(rotates_to_ten_files, 30), os.listdir("logs"))
member.put("last")
stop(member)
tool("binnacle", "audit", "last", "logs").expect(0, "written", "No gaps")
end(True, "the member served throughout, and declared its gap")
