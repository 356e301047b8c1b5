"""A standby receives our leader's database over a slow line.

A defragmentation still shrinks the file, and writes that fitted before still fit. etcd 3.7 stops at the first, and
raises NOSPACE at the second.
"""

# @Covers(seconds = 40, paths = {"consensus/SlowReceivers"})

from harness import cluster, end, expect, kill
from harness.standbys import SHORT_LOG, Standby, fill


def rewrite() -> None:
    for n in range(480):
        leader.expect(leader.put(f"key{n}", "x" * 100_000), "refuses a write")
        if n % 10 == 0:
            leader.compact()


def gave_up(why: str) -> bool:
    return any("slow receiver" in line and why in line for line in leader.log().splitlines())


(leader,), far = cluster(1, *SHORT_LOG, "--quota-backend-bytes=64000000", env={"BINNACLE_AUTOPILOT": "off"}), Standby(2)
line = far.behind_line()
far.join(leader)
kill(far)
fill(leader, 200, 100_000)
fill(leader, 200, 100_000)
leader.compact()
line.rate = 200_000
far.start().receives()
leader.etcdctl("--command-timeout=60s", "defrag").expect()
size = int(leader.status()["dbSize"])
expect(size < 30_000_000 and gave_up("defragmentation"), f"20 MB of values have a file of {size} bytes")

kill(far)
rewrite()
far.start().receives()
rewrite()
expect(gave_up("quota"), "the transfer never came near the quota")
line.rate = 0
far.follows()
end(True, "the leader gave up two transfers, refused no write, and the standby caught up")
