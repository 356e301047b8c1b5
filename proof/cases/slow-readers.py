"""1,000 clients ask for 4 MB and read nothing. Others are answered meanwhile, and all is well once those have left.

The packets and socket buffers are those of an ordinary network, since loopback's hide the problem. etcd 3.7.3 answers
again after half a minute, at 6 MB of memory a client.
"""

import json
import resource
import socket
import time
from pathlib import Path

from harness import b64, end, sole, until
from harness.network import own_network

own_network(mtu=1500)
Path("/proc/sys/net/ipv4/tcp_wmem").write_text("4096 16384 65536")
resource.setrlimit(resource.RLIMIT_NOFILE, (5000, 5000))
member = sole(timeout=10)
for n in range(4):
    member.write(f"big{n}", bytes(1_000_000))
body = json.dumps({"key": b64("big"), "range_end": b64("bih")})
deaf = [socket.socket() for _ in range(1000)]
for each in deaf:
    each.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096)
    each.settimeout(5)
    each.connect((member.host, member.port))
    each.sendall(f"POST /v3/kv/range HTTP/1.1\r\nHost: x\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
time.sleep(3)  # for the answers to pile up
member.expect(until(lambda: member.request("/health", timeout=5).ok, 30), "answers nobody beside them")
for each in deaf:
    each.close()
member.expect(until(lambda: member.request("/health", timeout=5).ok, 30), "answers nobody after they have left")
end(True, "others are answered")
