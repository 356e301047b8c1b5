"""Clients that leak connections must not end the member (etcd-io/etcd#2477, #12603, #13859).

etcd keeps 150 descriptors for its files and lets further clients wait. Those that are connected go on working.
"""

# @Covers(seconds = 51, paths = {"HostShares", "SpareConnections"})

import socket
import time

from harness import b64, end, sole
from harness.servers import exchange

member = sole(before=["prlimit", "--nofile=400:400"])
connected = member.connect()
exchange(connected, "/v3/kv/put", {"key": b64("a")})
idle = [socket.create_connection((member.host, member.port), timeout=30) for _ in range(450)]
for writes in range(45):
    answer = exchange(connected, "/v3/kv/put", {"key": b64("a")})
    member.expect(answer.status, f"is gone after {writes} writes beside 450 idle connections")
    time.sleep(1)
for each in idle:
    each.close()
member.expect(member.put(), "takes no write after the connections are closed")
end(True, "the member outlives more connections than it has descriptors")
