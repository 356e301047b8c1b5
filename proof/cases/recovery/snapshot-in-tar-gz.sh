#!/bin/bash
# "k0s backup" and many cron jobs put the snapshot into a tar.gz, beside the certificates. For their users that is the only backup, so put-
# back must find the snapshot in it.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from snapshots import *
member()
import tarfile
put('/config/a', 'kept'); save('night/etcd-snapshot.db'); open('night/ca.crt', 'w').write('a certificate\n'); lose_all()
with tarfile.open('night.tar.gz', 'w:gz') as tar: tar.add('night')
code, out = put_back('night.tar.gz')
end(get('/config/a') == 'kept', out)
P
