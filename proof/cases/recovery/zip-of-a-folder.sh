#!/bin/bash
# console.md says that a snapshot may be zipped. "zip -r night.zip night" writes the folder as the first entry, and the snapshot as the
# second. It must open.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from snapshots import *
member()
import zipfile
put('/config/a', 'kept'); save('night/snapshot.db')
with zipfile.ZipFile('night.zip', 'w', zipfile.ZIP_DEFLATED) as z: z.write('night'); z.write('night/snapshot.db')
code, out = run('binnacle', 'get', '/config/a', '--snapshot=night.zip')
end(code == 0 and 'kept' in out, out)
P
