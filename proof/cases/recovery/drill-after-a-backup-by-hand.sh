#!/bin/bash
# Production is backed up by single runs. Its last backup is restored elsewhere for a drill, whose backup gets the same store. Both
# must be backed up, each must find its own keys, and once production has written, a plain restore must return it.
# No counterpart in etcd. BIN: folder with the programs; needs python3 and eight ports. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from sites import *
serve('prod', PROD); write(PROD, 'production'); once(PROD)
restore('drill', DRILL); serve('drill', DRILL); write(DRILL, 'drill'); once(DRILL)
if len(os.listdir('store/v2')) != 1: end(False, 'other programs would find the drill')
for port, value in (PROD, 'production'), (DRILL, 'drill'):
    write(port, 'a mistake'); need(br('put-back', '--endpoints=' + url(port), '--etcd-key=/a', '--latest', '--yes'))
    if ask(url(port) + '/v3/kv/range', {'key': b64('/a')})['kvs'][0]['value'] != b64(value): end(False, value + ' got the value of the other')
once(PROD); once(DRILL); need(br('status'))
plain_restore_gives('production')
P
