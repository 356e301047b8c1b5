#!/bin/bash
# Production is backed up nightly, is lost, and is restored on another host. Its backup there must succeed at once. Until someone has said
# that it is no drill, status must fail and a restore must list both clusters.
# No counterpart in etcd. BIN: folder with the programs; needs python3 and eight ports. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from sites import *
NIGHTLY = '--delta-snapshot-period=0', '--schedule=@every 24h'
prod = serve('prod', PROD); write(PROD, 'old'); once(PROD, *NIGHTLY); stop(prod)
restore('real', REAL); serve('real', REAL); write(REAL, 'recovery'); once(REAL, *NIGHTLY)
need(br('status', '--max-age=26h'), 1)
asked = need(br('restore', *named('next', PROD)), 1)
if len(re.findall(r'timeline \d \(cluster \w+, revision \d+, backed up on \S+ until ', asked)) != 2: end(False, 'the restore says: ' + asked)
need(br('accept', '--timeline=2')); once(REAL, *NIGHTLY); need(br('status', '--max-age=26h'))
if len(os.listdir('store/v2')) != 2: end(False, 'other programs would not find the recovery')
plain_restore_gives('recovery')
P
