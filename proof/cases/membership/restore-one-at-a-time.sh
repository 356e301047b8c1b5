#!/bin/bash
# A snapshot is restored on one host after the other, with the cluster's own token, as a playbook with "serial: 1" does.
# While old members run, a restored one may exit. Once all three are restored and started again, the cluster must serve: no
# old data is left anywhere.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for n in (1, 2, 3): start(n)
serving(1, 2, 3); put(1, 'saved') or broken('no write')
must('etcdctl', '--endpoints=' + client(1), 'snapshot', 'save', 'saved.db'); write(1, 3)
for n in (1, 2, 3):
    stop(n); wipe(n)
    must('etcdutl', 'snapshot', 'restore', 'saved.db', f'--data-dir=d{n}', f'--name=m{n}', '--initial-cluster=' + named(1, 2, 3),
        '--initial-advertise-peer-urls=' + peer(n))
    start(n)
    if n < 3: until(lambda: exited(n), 6)
for n in (1, 2):
    if exited(n): start(n)
if until(lambda: all(put(n) and has(n, 'saved') for n in (1, 2, 3)) or exited(1) and exited(2), 30) and not exited(1): end(True, 'all three serve')
end(False, f'all are restored, and {sum(map(exited, (1, 2, 3)))} refuse to start. m1: ' + said(1))
P
