"""A standby whose keys differ says so, and etcd's hash check does not stop the cluster for it.

An etcd learner would raise CORRUPT.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

from harness import cluster, end, expect, real, require, stop, until
from harness.standbys import Standby

CHECKS = "etcd_mvcc_hash_rev_duration_seconds_count"
(etcd,), far = cluster(1, "--corrupt-check-time=1s", program=real(37)), Standby(2)
etcd.write("a", "the right value")
far.join(etcd)
etcd.write("b")
etcd.delete("b")
etcd.insist("kv/compaction", revision=etcd.status()["header"]["revision"], physical=True)
stop(far)
far.start().follows()  # it has compared its keys, here right after a compaction
far.forge_database(b"the right", b"the wrong")
before = etcd.metric(CHECKS)
require(until(lambda: etcd.metric(CHECKS) > before + 4, 30), "etcd checks no hashes")
expect(etcd.put(), "the cluster has stopped")
# So small a bucket is copied when it is opened, which happens again at the next commit.
require(until(lambda: far.get("a", serializable=True) == "the wrong value", 30), "the forgery does not show")
far.compares(etcd, "differingRevision")
etcd.binnacle("status").expect(2, "DIFFER")
end(True, "the standby reports the difference, and the cluster serves")
