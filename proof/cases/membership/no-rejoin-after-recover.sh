#!/bin/bash
# In mode full, an emptied member that starts with its usual flags comes back by itself, or says why not: it exits, or warns
# of --initial-cluster-token. That must also hold in a cluster that was once recovered. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

def explains(n): return any('initial-cluster-token' in l and '"level":"info"' not in l for l in open(f'log{n}'))
FULL = {'BINNACLE_AUTOPILOT': 'full'}
for n in (1, 2, 3): start(n, **FULL)
serving(1, 2, 3); put(1, 'old') or broken('no write'); stop(2, 3, 1); wipe(2, 3)
must('binnacle', 'recover', '--data-dir=d1', '--lost=m2,m3'); start(1, **FULL); serving(1)
for n in (2, 3):
    until(lambda: call(1, 'cluster/member/add', peerURLs=[peer(n)]), 20) or broken('member add fails')
    start(n, '--initial-cluster-state=existing', cluster=range(1, n + 1), **FULL); serving(n)
stop(1); wipe(1); start(1, **FULL)
if until(lambda: has(1, 'old') or exited(1) or explains(1), 25): end(True, 'm1 is back, or says why not')
end(False, 'after 25 s the emptied m1 has neither rejoined nor said why: ' + said(1))
P
