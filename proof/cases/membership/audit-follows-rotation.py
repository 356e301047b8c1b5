"""Another program renames, compresses, truncates or deletes the audit log, or replaces its directory.

The member goes on in a file that says whose it is, and what is lost is declared. The time up to which the files know
advances while the member is idle, but not while it is cut off. No counterpart in etcd.
"""

# @Covers(seconds = 60, paths = {"serving/audit/", "api/audit/", "log/Audit", "log/RotatingFile",
#     "console/AuditCommand", "source/AuditFiles"})

import time
from datetime import datetime

from harness import end, expect, kill, members, run, serving, tool, until
from harness.standbys import records

LOG = "logs/audit.log"
REOPENED, DROPPED = "binnacle_audit_reopened_total", "binnacle_audit_dropped_total"


def shell(script: str) -> None:
    member.pause()  # a mark between two of the script's steps would make the directory anew
    run("sh", "-c", script).require()
    member.resume()


def record(key: str) -> None:
    member.write(key, seconds=30)
    expect(until(lambda: any(each.get("key") == key for each in records(LOG)), 20), f"{LOG} lacks the put of: {key}")


def rotate(script: str) -> None:
    before = member.metric(REOPENED)
    shell(script)
    record(script)
    first = records(LOG)[0]
    expect(first["op"] == "reopen" and first["name"] == "m1", first)
    expect(member.metric(REOPENED) > before, f"not counted: {script}")


def seconds(text: str) -> float:
    return datetime.fromisoformat(text).timestamp()


def last_mark() -> float:
    return max((seconds(each["time"]) for each in records(LOG) if each["op"] == "mark"), default=0)


def known_after(moment: float) -> float:
    """The time up to which the log knows, once it has a mark from 4 s after the moment."""
    expect(until(lambda: last_mark() > moment + 4, 40), "no mark")
    said = tool("binnacle", "audit", "k", LOG).expect(0, "know up to ", "Changes by robot")
    return seconds(said.split("know up to ")[1][:20])


member, other = members(2)
member.start(env={"BINNACLE_AUDIT_LOG": LOG, "BINNACLE_AUDIT_SKIP": "robot"})
serving(member, other.start(env={"BINNACLE_AUDIT_LOG": "stdout"}))
record("first")
rotate("mv logs/audit.log logs/1")
rotate("mv logs/audit.log logs/2 && touch logs/audit.log && xz logs/2")
rotate("mv logs old && mkdir logs")
member.delete("first", seconds=30)
record("last")
tool("binnacle", "audit", "first", "old", "logs").expect(0, "written", "deleted", "No gaps")

shell("cp logs/audit.log old/3")
record("after the copy")
record("before the truncation")
rotate(": >logs/audit.log")
tool("binnacle", "audit", "first", "old", "logs").expect(2, "Gap: entries")
rotate("rm -r logs")
tool("binnacle", "audit", "first", "logs").expect(0, "No change of this key", "only begin with it", "Changes before")

expect(member.metric(DROPPED) == 0, "a rotation has cost records")
shell("mv logs kept && touch logs")
member.write("lost", seconds=30)
expect(until(lambda: member.metric(DROPPED), 20), "a record that reached no file is not counted")
rotate("rm logs")
tool("binnacle", "audit", "lost", "kept", "logs").expect(2, "Gap: entries")

rotate("rm logs/audit.log")
idle = time.time()
expect(known_after(idle) > idle, "an idle member does not vouch for the time")
kill(other)
cut = time.time()
expect(known_after(cut) <= cut, "a member without a quorum vouches for the time")
tool("binnacle", "audit", "first", "-", stdin=other.log()).expect(0, "deleted", "No gaps")
end(True, "the log followed seven rotations, and declared each loss and its end")
