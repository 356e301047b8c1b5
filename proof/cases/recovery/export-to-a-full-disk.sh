#!/bin/bash
# An export that cannot write its file must say so, as cat does. Only a closed pipe may end it in silence. Needs /dev/full.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
put('/config/a', '1')
done = run('binnacle', 'export', '--prefix=/config/', stdout=open('/dev/full', 'w'))
end(done.returncode != 0 and 'space' in done.stderr, f'exit code {done.returncode}, and it said {done.stderr!r}')
P
