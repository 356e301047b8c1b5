#!/bin/bash
# In mode full, a cluster that grew from one member is stopped, and restored on its first host as a cluster of one. That
# serves and acknowledges a write. Then all hosts are rebooted, and the old members start too. The manual leaves a restored
# member to a person: it must not put its data aside by itself. It is a race at the start, so up to eight starts are tried.
# No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

FULL = {'BINNACLE_AUTOPILOT': 'full'}
start(1, cluster=[1], **FULL); serving(1)
for n in (2, 3):
    until(lambda: call(1, 'cluster/member/add', peerURLs=[peer(n)]), 20) or broken('member add fails')
    start(n, '--initial-cluster-state=existing', cluster=range(1, n + 1), **FULL); serving(n)
must('etcdctl', '--endpoints=' + client(1), 'snapshot', 'save', 'saved.db')
put(1, 'accident') or broken('no write'); write(1, 5); stop(1, 2, 3); wipe(1)
must('etcdutl', 'snapshot', 'restore', 'saved.db', '--data-dir=d1', '--name=m1', '--initial-cluster=' + named(1), '--initial-advertise-peer-urls=' + peer(1))
start(1, cluster=[1], **FULL); serving(1); put(1, 'acknowledged') or broken('no write'); stop(1)
for n in (2, 3): start(n, **FULL)
serving(2, 3); GUARD = 'd1/member/guard.json'
if os.path.exists(GUARD): os.link(GUARD, 'guard.before')
for attempt in range(8):
    start(1, cluster=[1], **FULL)
    if until(lambda: exited(1) or has(1, 'accident'), 30) and not exited(1) and not has(1, 'acknowledged'):
        end(False, 'm1 has rejoined the old cluster by itself: the restore is undone, and the write that it had acknowledged is gone')
    if not exited(1): break
    if os.path.exists(GUARD): os.remove(GUARD)  # undoes this start's verdict
    if os.path.exists('guard.before'): os.link('guard.before', GUARD)
end(True, 'it is left to a person: ' + said(1))
P
