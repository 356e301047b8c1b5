#!/bin/bash
# Two of three members are restored from a snapshot with the cluster's own token, and serve. The third host was dead, and
# comes back on its old data. When it has been switched off again, the two must serve, with a restart at most. etcd does not
# even stop, provided that the old member's term is no higher.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for n in (1, 2, 3): start(n)
serving(1, 2, 3); must('etcdctl', '--endpoints=' + client(1), 'snapshot', 'save', 'saved.db')
write(1, 6); stop(1, 2, 3); wipe(1, 2)
for n in (1, 2):
    must('etcdutl', 'snapshot', 'restore', 'saved.db', f'--data-dir=d{n}', f'--name=m{n}', '--initial-cluster=' + named(1, 2, 3),
        '--initial-advertise-peer-urls=' + peer(n))
    start(n)
serving(1, 2); put(1, 'since') or broken('no write')
start(3); until(lambda: exited(1) and exited(2), 12); stop(3)
for n in (1, 2):
    if exited(n): start(n)
if until(lambda: has(1, 'since') or exited(1), 25) and not exited(1): end(True, 'the restored cluster serves')
end(False, 'the restored members have exited, and refuse to start. m1: ' + said(1))
P
