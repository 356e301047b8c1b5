"""A member with the charts' 512 MiB serves 640 watches over HTTP/1.1, and still answers the liveness probe.

A gateway with 16 workers on three hosts holds about as many. etcd needs 55 MB for that.
"""

import json
import resource
import socket
from contextlib import suppress

from harness import b64, during, end, sole

most = resource.getrlimit(resource.RLIMIT_NOFILE)[1]
resource.setrlimit(resource.RLIMIT_NOFILE, (most, most))
member = sole(env={"BINNACLE_JAVA_OPTS": "-XX:MaxRAM=512m"})
watches = []
for n in range(640):
    watch = socket.create_connection((member.host, member.port), timeout=30)
    body = json.dumps({"create_request": {"key": b64(f"/gateway/{n % 13}")}})
    watch.sendall(f"POST /v3/watch HTTP/1.1\r\nHost: x\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode())
    watch.setblocking(False)
    watches.append(watch)
waiting = set(watches)
for _ in during(20, pause=1):
    for watch in list(waiting):
        with suppress(BlockingIOError):
            if b'"created":true' in watch.recv(9999):
                waiting.remove(watch)
    if not waiting:
        break
live = member.request("/livez", timeout=10)
end(not waiting and live.ok, f"{640 - len(waiting)} of 640 watches were created; /livez gave {live.status}")
