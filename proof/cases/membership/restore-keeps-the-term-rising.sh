#!/bin/bash
# A sole member that is restored at its old address has its old cluster id, for which Patroni accepts no lower raft_term.
# So the term rises with etcdbrctl restore, and again if the same file is restored once more. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

def run():
    start(1, cluster=(1,)); serving(1)
    return (put(1) or broken('m1 takes no write'))['header']
run(); must('etcdctl', '--endpoints=' + client(1), 'snapshot', 'save', 'saved'); stop(1)
seen = [run()]  # a term that the file does not know of
for again in range(2):
    stop(1); wipe(1)
    must('etcdbrctl', 'restore', '--snapshot-file=saved', '--data-dir=d1', '--name=m1', '--initial-cluster=' + named(1),
        '--initial-advertise-peer-urls=' + peer(1))
    seen.append(run())
if len({each['cluster_id'] for each in seen}) > 1: broken('the cluster id has changed')
terms = [int(each['raft_term']) for each in seen]
end(all(a < b for a, b in zip(terms, terms[1:])), f'the terms under one cluster id: {terms}')
P
