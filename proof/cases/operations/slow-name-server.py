"""A restarted member rejoins although the name server takes 1.5 s for each answer, as an overloaded cluster DNS does.

Peer URLs and certificates go by name (etcd-io/etcd#15929, #7798). etcd needs a few seconds, and 60 are allowed.
"""

# @Covers(seconds = 33, paths = {"Lookups"})

import time

from harness import end, members, stop, until
from harness.certificates import authority, issue
from harness.network import LOOPBACK, A, NameServer, own_network

own_network()
names = NameServer(lambda kind, name: [LOOPBACK] if kind == A and name.endswith(b"\4test\0") else [], ttl=5)
authority()
three = members(3, "--peer-trusted-ca-file=ca.crt", timeout=3)
for each in three:
    issue(each.name, f"DNS:{each.name}.test")
    each.peer_url = f"https://{each.name}.test:{each.peer_port}"
    each.flags += (f"--listen-peer-urls=https://127.0.0.1:{each.peer_port}",)
    each.flags += (f"--peer-cert-file={each.name}.crt", f"--peer-key-file={each.name}.key")
for each in three:
    each.start()
member = three[-1]
member.expect(until(member.put, 180), "does not serve even with prompt answers")

stop(member)
names.delay = 1.5
began = time.monotonic()
member.expect(until(member.start().put, 60), "is not back after 60 s")
end(True, f"back after {time.monotonic() - began:.0f} s")
