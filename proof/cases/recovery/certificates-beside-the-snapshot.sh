#!/bin/bash
# A nightly job saves a snapshot, and then the certificates as pki.tar.xz beside it. put-back must use that snapshot, since the
# archive holds no other. Its size does not tell that: here it is the larger file.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from snapshots import *
import tarfile
member(); put('/config/a', 'kept'); save('night/etcd.db')
open('ca.crt', 'wb').write(base64.encodebytes(os.urandom(2 * os.path.getsize('night/etcd.db'))))
with tarfile.open('night/pki.tar.xz', 'w:xz') as tar: tar.add('ca.crt')
lose_all()
code, out = put_back('night')
end(code == 0 and get('/config/a') == 'kept', f'exit {code}: {out}')
P
