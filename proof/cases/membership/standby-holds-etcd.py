"""etcd keeps a read open while it sends its database. A standby that cannot store it does not ask again at once.

For one that is slow or frozen, status names the command that frees the leader. No counterpart in etcd.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

import resource

from harness import cluster, end, expect, kill, real, until, wipe
from harness.standbys import SHORT_LOG, Standby, fill

(etcd,), far = cluster(1, *SHORT_LOG, program=real(37)), Standby(2)
line = far.behind_line()
far.join(etcd)
kill(far)
fill(etcd, 150)

line.rate = 2_000_000
far.start().receives()
resource.prlimit(far.child.pid, resource.RLIMIT_FSIZE, (10_000_000, 10_000_000))
far.expect(until(lambda: far.report().get("transferFailure"), 60), "does not say that it cannot store the database")
etcd.keep_writing(5)
etcd.binnacle("status").expect(0, "could not store the leader's database")
expect(far.transfers() == 1, f"the leader has sent its database {far.transfers()} times")

kill(far)
line.rate = 50_000
far.start().receives()
etcd.binnacle("status").expect(2, "a defragmentation would stop it", "binnacle member remove-standby far2")
far.pause()
etcd.binnacle("status").expect(2, "which does not answer", "binnacle member remove-standby far2")
etcd.binnacle("member", "remove-standby", "far2").expect()
etcd.etcdctl("--command-timeout=30s", "defrag").expect()

wipe(far)
far.add_to(etcd)
far.start().receives()
nameless = f"{int(etcd.listing(far)['ID']):x}"
etcd.binnacle("status").expect(2, "still receives", f"binnacle member remove-standby {nameless}")
etcd.binnacle("member", "remove-standby", nameless).expect()
end(etcd.put(), "the standby rests after a failure, and its removal frees the leader")
