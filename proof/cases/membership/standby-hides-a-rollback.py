"""An etcd voter is rolled back while its standby is away, and goes on. Raft cannot tell, since the term is used again.

The standby must stop for good, and its audit log must declare a gap. A plain restart must not stop it, and a
broken connection must not cost the voter another hash. No counterpart in etcd.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

import shutil

from harness import cluster, end, real, serving, stop, tool, until, wipe
from harness.standbys import Standby

(etcd,), far = cluster(1, program=real(37)), Standby(2, env={"BINNACLE_AUDIT_LOG": "audit.log"})
far.join(etcd)
stop(etcd)
shutil.copytree(etcd.data, "image")
serving(etcd.start())
for _ in range(5):
    etcd.write("undone")
far.follows()
stop(far)
far.start().follows()
hashes, breaks = (far.logged(text) for text in ("has the voters' keys", "peer became inactive"))
etcd.pause()
far.require(until(lambda: far.logged("peer became inactive") > breaks, 30), "keeps its connections")
etcd.resume()
etcd.write("undone")
far.follows()
far.expect(far.logged("has the voters' keys") == hashes, "has the same leader hash its store again")
stop(far)
tool("binnacle", "audit", "order", "audit.log").expect(0, "No gaps")

wipe(etcd)
shutil.move("image", etcd.data)
serving(etcd.start())
etcd.write("order", "paid")
for _ in range(20):
    etcd.write("later")
for start in "first", "second":
    stopped = until(far.start().exited, 60) and far.logged("other keys than the voters")
    far.expect(stopped, f"goes on at its {start} start after the rollback")
tool("binnacle", "audit", "order", "audit.log").expect(2, "Gap: ", "rollback")
end(etcd.put(), "the standby stops, its audit log declares the gap, and the voter serves")
