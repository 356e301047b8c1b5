#!/bin/bash
# A drill is being backed up into production's store. Production is lost and restored on another host. The operator accepts the next
# timeline by habit, and then follows the restore's advice. The store must go to the recovery, never to the drill.
# No counterpart in etcd. BIN: folder with the programs; needs python3 and eight ports. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from sites import *
prod = serve('prod', PROD); write(PROD, 'production'); once(PROD)
restore('drill', DRILL); serve('drill', DRILL); write(DRILL, 'drill'); once(DRILL)
stop(prod); said = restore('real', REAL, '--timeline=1'); serve('real', REAL); write(REAL, 'recovery')
need(br('accept', '--timeline=2'), 1); need(br(*advice(said)))
if 'is accepted' not in br('status').stdout: end(False, 'status does not show the consent')
write(DRILL, 'drill'); once(DRILL); once(REAL); need(br('status'))
plain_restore_gives('recovery')
P
