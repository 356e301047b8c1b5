#!/bin/bash
# The leader is stopped while a follower pauses for about a second, as in a collection or just after its start. Twenty puts
# wait in that follower's sockets. The cluster has a quorum all the time, so none may fail. etcd fails them. Needs python3.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
import signal

def url(port): return f'http://127.0.0.1:{port}'
def connect(n): return http.client.HTTPConnection('127.0.0.1', P + 2 * n, timeout=40)
def await_line(n, line):
    limit = time.time() + 90
    while line not in open(f'log{n}').read():
        if time.time() > limit: end(False, f'm{n} never logs "{line}"')
        time.sleep(0.05)
def leads(n):
    status = post('/v3/maintenance/status', {}, connect(n))[1]
    return status.get('leader') == status['header']['member_id']

for n in range(3):
    client, peer = url(P + 2 * n), url(P + 2 * n + 1)
    members.append(subprocess.Popen([BIN + '/etcd', f'--name=m{n}', f'--data-dir=d{n}', '--election-timeout=5000',
        '--listen-client-urls=' + client, '--advertise-client-urls=' + client, '--listen-peer-urls=' + peer,
        '--initial-advertise-peer-urls=' + peer, '--initial-cluster=' + ','.join(f'm{j}={url(P + 2 * j + 1)}' for j in range(3))],
        stdout=open(f'log{n}', 'w'), stderr=subprocess.STDOUT))
for n in range(3): await_line(n, 'serving client traffic')
old = next(n for n in range(3) if leads(n)); slow = (old + 1) % 3
put, clients = {'key': 'aw=='}, [connect(slow) for _ in range(20)]
for each in clients: post('/v3/kv/put', put, each)

members[slow].send_signal(signal.SIGSTOP)
for each in clients: each.request('POST', '/v3/kv/put', json.dumps(put))
post('/v3/kv/put', put, connect(old))  # the other follower becomes the heir
members[old].terminate()
await_line(old, 'transfer finished')
try: members[old].wait(1)
except subprocess.TimeoutExpired: pass
members[slow].send_signal(signal.SIGCONT)
failed = [json.load(answer)['message'] for answer in (each.getresponse() for each in clients) if answer.status != 200]
end(not failed, f'{len(failed)} of 20 puts failed {set(failed) or ""}')
P
