"""Beside etcd 3.5 to 3.7, a standby is added, agrees on the hashes without making etcd scan, and is removed.

It names etcd's users, and raises no alarm although its quota is too small. No counterpart in etcd.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

from harness import cluster, end, expect, real, tool, until, wipe
from harness.standbys import Standby

AS_ROOT = "--user=root:p"

for release in 35, 36, 37:
    m1, m2, _ = voters = cluster(3, program=real(release))
    before, far = m1.members(), Standby(4)
    far.add_to(m1)
    far.start(env={"ETCD_QUOTA_BACKEND_BYTES": "1000", "BINNACLE_AUDIT_LOG": f"audit{release}"}).follows()
    far.compares(m1, "hashesAgreed")
    expect(not any(each.metric("etcd_mvcc_hash_rev_duration_seconds_count") for each in voters), "etcd has scanned")
    expect(m1.put(), "the quota of the standby stops the cluster")
    m1.binnacle("status").expect(0, "standby far4 is at most", "have agreed")
    expect(far.call("maintenance/hashkv")["hash"] == m1.call("maintenance/hashkv")["hash"], "the hashes differ")

    m1.enable_authentication("p")
    m2.etcdctl(AS_ROOT, "del", "k").require()
    far.follows()
    tool("binnacle", "audit", "k", f"audit{release}").expect(0, "deleted by root, through m2", "No gaps")
    m1.binnacle("member", "remove-standby", "far4", AS_ROOT).expect()
    m1.etcdctl(AS_ROOT, "auth", "disable").require()
    expect(until(far.exited, 30) and m1.members() == before, "the standby is still there")
    wipe(*voters, far)
end(True, "added, compared and removed beside three releases")
