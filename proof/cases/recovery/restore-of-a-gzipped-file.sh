#!/bin/bash
# The manual's snapshots are called night.db.gz, and the console opens them. "restore --snapshot-file" must take one too.
# "invalid database" would tell an operator that the only backup is ruined.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from snapshots import *
import gzip
member(); put('/a', 'kept'); save('night.db')
open('night.db.gz', 'wb').write(gzip.compress(open('night.db', 'rb').read()))
code, out = run('etcdbrctl', 'restore', '--snapshot-file=night.db.gz', '--data-dir=next')
code and end(False, out)
code, out = run('binnacle', 'get', '--snapshot=next', '/a')
end('kept' in out, 'the restored member has: ' + out)
P
