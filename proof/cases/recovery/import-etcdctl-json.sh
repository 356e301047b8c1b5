#!/bin/bash
# The dump of keys that users of etcd have is that of "etcdctl get --prefix -w json". Import must take it.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
put('/config/a', 'kept'); dump = run('etcdctl', 'get', '--prefix', '/config/', '-w', 'json').stdout
open('dump.json', 'w').write(dump)
for file in ('dump.json', '-'):
    lose_all(); done = run('binnacle', 'import', '--yes', file, input=dump)
    if get('/config/a') != 'kept': end(False, done.stderr)
end(True, 'imported from a file and from standard input')
P
