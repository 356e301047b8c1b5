#!/bin/bash
# A password was revoked. Later a key is deleted where neither the backups nor the cluster's history show it: before a compaction, and
# in a restored cluster that has no backup yet. --before-deletion must not take the revocation for that accident.
# No counterpart in etcd. BIN: folder with the programs; needs python3 and eight ports. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from sites import *
def delete(key): ask(URL + '/v3/kv/deleterange', {'key': b64(key)})
def undo(): return need(br('put-back', '--endpoints=' + URL, '--prefix=/app/', '--before-deletion', '--yes'), 1)
prod = serve('prod', PROD); put('/app/password', 'revoked'); once(PROD); delete('/app/password'); once(PROD)
put('/app/password', 'current'); delete('/app/password'); ask(URL + '/v3/kv/compaction', {'revision': put('other', 'x')})
if '--deletion 3' not in undo(): end(False, 'the older deletion is not offered')
stop(prod); restore('prod', PROD); serve('prod', PROD); undo()
end(get('/app/password') == '', f'the password is "{get("/app/password")}"')
P
