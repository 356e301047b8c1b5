#!/bin/bash
# In mode full, a host is emptied to found a new cluster: it names only itself, and has a new token. The old cluster still
# runs on the other hosts. The member must not become a member of the old cluster and serve its keys.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

FULL = {'BINNACLE_AUTOPILOT': 'full'}
for n in (1, 2, 3): start(n, **FULL)
serving(1, 2, 3); put(1, 'old') or broken('no write'); stop(3); wipe(3)
start(3, '--initial-cluster-token=another', cluster=[3], **FULL)
until(lambda: exited(3) or put(3), 40) or broken('m3 neither serves nor exits: ' + said(3))
if not exited(3) and until(lambda: has(3, 'old'), 3): end(False, 'despite its new token, m3 is a voter of the old cluster and serves its keys')
end(True, 'it stays out of the old cluster')
P
