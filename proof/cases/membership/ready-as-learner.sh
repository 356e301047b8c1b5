#!/bin/bash
# In mode full, hosts are replaced one after the other: empty the directory, start, wait until systemd is told READY=1, go
# on to the next. A member that rejoins must report that only when it votes again, or the next step ends the quorum for
# good. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

FULL = {'BINNACLE_AUTOPILOT': 'full'}
for n in (1, 2, 3): start(n, **FULL)
serving(1, 2, 3); put(1, 'old') or broken('no write')
init = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM); init.bind('notify'); init.settimeout(45)
stop(3); wipe(3); start(3, NOTIFY_SOCKET=D + '/notify', **FULL)
try: init.recv(100)
except OSError: broken('no READY=1: ' + said(3))
learners = [m for m in members(1) if m.get('isLearner')]
stop(2); wipe(2); start(2, **FULL)
if until(lambda: all(has(n, 'old') for n in (1, 2, 3)), 25): end(True, 'both are replaced')
end(False, ('READY=1 came while m3 was a learner; ' if learners else '') + 'the quorum is gone. m2: ' + said(2))
P
