#!/bin/bash
# Patroni (since 4.0.6) remembers the highest raft_term of a cluster id, and refuses every answer with a lower one. So the
# term rises with a recovery, and again if the same files are recovered once more. On etcd this uses --force-new-cluster, once.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

TWO, SLOW = (1, 2), ('--heartbeat-interval=300', '--election-timeout=3000')
def header():
    answers = []
    until(lambda: answers.append(put(1)) or answers[-1], 60) or broken('m1 does not serve: ' + said(1))
    return answers[-1]['header']
def hand_over():
    both = [call(n, 'maintenance/status') for n in TWO]
    for n, own, other in zip(TWO, both, reversed(both)):
        if own and other and own.get('leader') == own['header']['member_id']:
            call(n, 'maintenance/transfer-leadership', targetID=other['header']['member_id'])
    return int(header()['raft_term']) >= 5
for n in TWO: start(n, *SLOW, cluster=TWO)
until(hand_over, 120) or broken('the leader does not change')
seen = [header()]
stop(*TWO); os.rename('d1', 'survivor')
ours = os.path.exists(BIN + '/binnacle')
for again in range(2 if ours else 1):
    wipe(1); subprocess.run(['cp', '-a', 'survivor', 'd1'], check=True)
    if ours: must('binnacle', 'recover', '--data-dir=d1', '--lost=m2')
    start(1, *SLOW, *([] if ours else ['--force-new-cluster']), cluster=TWO)
    seen.append(header()); stop(1)
if len({each['cluster_id'] for each in seen}) > 1: broken('the cluster id has changed')
terms = [int(each['raft_term']) for each in seen]
end(all(a < b for a, b in zip(terms, terms[1:])), f'the terms under one cluster id: {terms}')
P
