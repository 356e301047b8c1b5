#!/bin/bash
# Kubernetes 1.38 can compress what it stores. A claim was made anew, with another uid and a new volume. put-back must not write
# the old claim over it unless it is forced, as with an uncompressed one (restore.md, "What is put back").
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from frames import *
KEY = '/registry/persistentvolumeclaims/shop/data'
def claim(age): return put_compressed(KEY, 'PersistentVolumeClaim', {'namespace': 'shop', 'uid': age}, spec={'volumeName': age})
put_compressed('/registry/namespaces/shop', 'Namespace', {'uid': 'n'}); before = claim('old'); delete(KEY); living = claim('new')
done = run('binnacle', 'put-back', '--prefix=/registry/persistentvolumeclaims/shop/', f'--at={before}', '--yes')
kept = int(ask(URL + '/v3/kv/range', {'key': b64(KEY)})['kvs'][0]['mod_revision']) == living
end(kept and 'made anew' in done.stdout, f'the living claim was {"kept" if kept else "replaced"}, with exit code {done.returncode}')
P
