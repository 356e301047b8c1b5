#!/bin/bash
# Most users of etcd have no other backup than last night's "etcdctl snapshot save". Undo must put keys back from that file.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
member(); good = put('/config/a', 'kept')
subprocess.run([BIN + '/etcdctl', '--endpoints=' + URL, 'snapshot', 'save', 'night.db'], capture_output=True, check=True)
ask(URL + '/v3/kv/deleterange', {'key': b64('/config/a')}); ask(URL + '/v3/kv/compaction', {'revision': put('/other', 'x')})
api = console('--endpoints=' + URL, '--snapshot=night.db', '--allow-writes')
plan = api('undo/plan', {'prefix': '/config/', 'at': str(good)})
if plan.get('id'): api('undo/apply', {'id': plan['id']})
end('kvs' in ask(URL + '/v3/kv/range', {'key': b64('/config/a')}), f'the plan was {plan}')
P
