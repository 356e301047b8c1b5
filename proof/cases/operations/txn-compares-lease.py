"""etcdctl txn can compare a key's lease with an id in hex, as lease grant prints it (etcd-io/etcd#20773).

Fails on etcd 3.7.3 too, whose etcdctl panics.
"""

# @Covers(seconds = 12, paths = {"tools/etcdctl/src/main"})

from harness import end, sole
from harness.processes import tool

member = sole()
member.insist("lease/grant", ID=0xABC, TTL=600)
member.write("a", lease=str(0xABC))
for lease, verdict in ("abc", "SUCCESS"), ("abd", "FAILURE"):
    request = f'lease("a") = "{lease}"\n\n\n\n'
    tool("etcdctl", member.endpoints, "--command-timeout=30s", "txn", stdin=request).expect(0, verdict)
end(True, "leases can be compared")
