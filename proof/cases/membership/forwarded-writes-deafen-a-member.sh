#!/bin/bash
# Two of three members run, on a slow link. It fails for some seconds, in which 75 clients each put 1 MB through the
# follower. The puts may fail, but the cluster serves again once the link is back. Needs 2 GB of memory.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
import queue
from overlap import *

BYTES_PER_SECOND = 5e6
cut, links = False, []
def beside(job, *args): threading.Thread(target=job, args=args, daemon=True).start()
def drop(*ends):
    for each in ends:
        try: each.shutdown(socket.SHUT_RDWR)
        except OSError: pass  # the other side was first
def take(source, held):
    try:
        while data := source.recv(1 << 18): held.put(data)
    except OSError: pass  # the link was cut
    held.put(b'')
def give(held, source, target):
    due = 0
    try:
        while data := held.get():
            due = max(due, time.time() - 0.3) + len(data) / BYTES_PER_SECOND
            target.sendall(data); time.sleep(max(0, due - time.time()))
    except OSError: pass  # the link was cut
    drop(source, target)
def relayed(n): return f'http://127.0.0.1:{P + 5 + n}'
def relay(n):
    door = socket.create_server(('127.0.0.1', P + 5 + n))
    while True:
        near = door.accept()[0]
        try:
            if cut: raise OSError
            far = socket.create_connection(('127.0.0.1', P + 2 * n - 1))
        except OSError: near.close(); continue
        links.extend((near, far))
        for source, target in (near, far), (far, near):
            source.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1); held = queue.SimpleQueue()
            beside(take, source, held); beside(give, held, source, target)

for n in 1, 2:
    beside(relay, n)
    start(n, *SLOW, '--initial-advertise-peer-urls=' + relayed(n), '--initial-cluster=' + ','.join(f'm{k}={relayed(k)}' for k in (1, 2, 3)))
serving(1, 2)
body = json.dumps({'key': b64('big'), 'value': b64('x' * 1_000_000)}).encode()
for _ in range(2):  # a young member may be too slow to have all puts waiting when the link returns
    if not until(lambda: leads(1) or leads(2), 30): broken('no leader')
    leader, follower = sorted((1, 2), key=leads, reverse=True)
    cut = True; drop(*links)
    put(leader)  # its log is longer, so it leads again afterwards
    clients = [socket.create_connection(('127.0.0.1', P + 2 * follower - 2), 60) for _ in range(75)]
    for each in clients: each.sendall(b'POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n' % len(body) + body[:-2])
    if not until(lambda: all('\netcd_server_has_leader 0' in page(n, '/metrics') for n in (1, 2)), 40): broken('a leader stays')
    for each in clients: each.sendall(body[-2:])
    time.sleep(3); cut = False
    time.sleep(30)  # the link takes 15 s for the puts, and a write that passes before them proves nothing
    for each in clients: each.close()
    if not until(lambda: put(follower), 60): end(False, 'no write succeeds after the link is back: ' + said(leader))
end(True, 'the cluster serves again')
P
