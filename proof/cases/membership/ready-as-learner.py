"""In mode full, hosts are replaced one after the other: empty the directory, start, wait for READY=1, go on.

A member that rejoins must tell systemd so only when it votes again, or the next step ends the quorum for good. No
counterpart in etcd.
"""

import socket

from harness import FULL, SCRATCH, broken, cluster, end, until, wipe

m1, m2, m3 = three = cluster(3, env=FULL)
m1.write("old")
systemd = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
systemd.bind("notify")
systemd.settimeout(45)
wipe(m3)
m3.start(env={"NOTIFY_SOCKET": f"{SCRATCH}/notify"})
try:
    systemd.recv(100)
except TimeoutError:
    broken(f"no READY=1: {m3.complaint()}")
role = "learner" if m1.listing(m3).get("isLearner") else "voter"
wipe(m2)
m2.start()
m2.expect(until(lambda: all(each.has("old") for each in three), 25), f"is not back; m3 was ready as a {role}")
end(True, "both are replaced")
