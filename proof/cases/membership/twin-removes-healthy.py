"""In mode full, a second process runs with the flags of m3 and an empty directory, as on a cloned machine.

It listens elsewhere, so it does not have m3's address. A restart of the real m3 that takes ten seconds must not cost
that its place: the patience is five minutes. No counterpart in etcd.
"""

import time

from harness import FULL, Member, cluster, end, kill, until

m3 = cluster(3, env=FULL)[2]
twin = Member(4, "--name=m3", env=FULL)
twin.peer_url = m3.peer_url
twin.start(cluster=m3.cluster)
twin.require(until(lambda: twin.logged("waiting to rejoin") or twin.exited(), 30), "does nothing")
kill(m3)
time.sleep(10)
m3.start()
m3.expect(until(lambda: m3.exited() or m3.put(), 30) and not m3.exited(), "has lost its place")
end(True, "m3 serves again")
