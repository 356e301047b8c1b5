#!/bin/bash
# etcdctl txn can compare a key's lease with an id in hex, as lease grant prints it (etcd-io/etcd#20773). Fails on etcd
# 3.7.3 too, whose etcdctl panics; etcd's main branch has the fix (pull 21422). Needs python3.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

start()
post('/v3/lease/grant', {'ID': 0xabc, 'TTL': 600}); post('/v3/kv/put', {'key': 'YQ==', 'lease': 0xabc})
for lease, expected in (('abc', 'SUCCESS'), ('abd', 'FAILURE')):
    done = run(BIN + '/etcdctl', f'--endpoints=http://127.0.0.1:{P}', '--command-timeout=30s', 'txn', input=f'lease("a") = "{lease}"\n\n\n\n')
    if not done.stdout.startswith(expected): end(False, f'exit code {done.returncode}: ' + done.stdout.split('\n')[0])
end(True, 'leases can be compared')
P
