#!/bin/bash
# A member with a memory limit of 512 MiB, as charts set it, serves 640 watches over HTTP/1.1 (a gateway with 16 workers on three hosts
# holds about as many) and still answers the liveness probe on its client port. etcd needs 55 MB for that. The JVM is told the limit by MaxRAM.
# BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: the preparation failed.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
import resource
resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
serves(start(BINNACLE_JAVA_OPTS='-XX:MaxRAM=512m')) or broken('the member did not start')
waiting, held = [], []
for n in range(640):
    s, body = socket.create_connection(('127.0.0.1', P), 30), json.dumps({'create_request': {'key': b64(f'/gateway/{n % 13}')}})
    s.sendall(f'POST /v3/watch HTTP/1.1\r\nHost: x\r\nContent-Length: {len(body)}\r\n\r\n{body}'.encode())
    s.setblocking(False); waiting.append(s)
for _ in range(20):
    time.sleep(1)
    for s in list(waiting):
        try:
            if b'"created":true' in s.recv(9999): waiting.remove(s); held.append(s)
        except BlockingIOError: pass
    if not waiting: break
live = call('/livez', wait=10)[0]
end(not waiting and live == 200, f'{len(held)} of 640 watches were created; /livez gave {live or "no answer"}')
P
