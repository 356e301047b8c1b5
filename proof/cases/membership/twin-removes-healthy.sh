#!/bin/bash
# In mode full, a second process runs with the flags of m3 and an empty directory, as on a cloned machine. It listens
# elsewhere, so it does not have m3's address. A restart of the real m3 that takes ten seconds must not cost that its place:
# the patience is five minutes. Needs eight ports. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

FULL = {'BINNACLE_AUTOPILOT': 'full'}
for n in (1, 2, 3): start(n, **FULL)
serving(1, 2, 3)
start(4, '--name=m3', '--initial-advertise-peer-urls=' + peer(3), **FULL)
until(lambda: 'waiting to rejoin' in open('log4').read() or exited(4), 30) or broken('the twin does nothing')
stop(3); time.sleep(10); start(3, **FULL)
if until(lambda: exited(3) or put(3), 30) and not exited(3): end(True, 'm3 serves again')
end(False, f'm3 was removed, and exits with {running[3].poll()}: ' + said(3))
P
