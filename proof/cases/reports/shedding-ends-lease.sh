#!/bin/bash
# One follower's disk stalls for 18 s. A client with only that endpoint keeps a lease of 10 s alive, which needs no disk.
# The lease and its key must survive. Needs cc. Six ports.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for i in range(3): delay(i, 0)
members = [start(i=i, of=3, before=[INTEROP + '/slowsync', f'delay{i}']) for i in range(3)]
all(serves(m, P + 2*i) for i, m in enumerate(members)) or broken('the cluster did not start')
leader = find_leader(); via = (leader + 1) % 3
lease = (post('lease/grant', leader, TTL=10) or broken('no lease'))['ID']
post('kv/put', leader, key=b64('lock'), lease=lease) or broken('a put failed')
running.append(subprocess.Popen([BIN + '/etcdctl', f'--endpoints=127.0.0.1:{P+2*via}', '--dial-timeout=60s', 'lease', 'keep-alive',
    f'{int(lease):x}'], stdout=open('holder', 'w'), stderr=subprocess.STDOUT))
def renewals(): return open('holder').read().count('keepalived')
until(renewals, 8) or broken('the lease was not renewed')
delay(via, 60); before = renewals(); stop = time.time() + 18
while time.time() < stop: put('other', i=leader, wait=2); time.sleep(0.2)
during = renewals() - before; delay(via, 0)
kept = 'kvs' in (post('kv/range', leader, key=b64('lock')) or broken('the leader does not answer'))
end(kept, f'the key is {"kept" if kept else "gone"}, after {during} renewals in the stall')
P
