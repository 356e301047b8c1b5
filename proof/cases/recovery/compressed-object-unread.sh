#!/bin/bash
# Kubernetes 1.38 can compress what it stores. "binnacle get" and "binnacle export" must show such an object as any other.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from frames import *
KEY = '/registry/configmaps/shop/settings'
put_compressed('/registry/namespaces/shop', 'Namespace', {'uid': 'n'})
put_compressed(KEY, 'ConfigMap', {'namespace': 'shop', 'uid': 'c'}, data={'colour': 'green'})
runs = {'get': run('binnacle', 'get', KEY), 'export': run('binnacle', 'export', '--namespace=shop')}
bad = [f'{name} (exit code {done.returncode})' for name, done in runs.items() if 'colour: green' not in done.stdout]
end(not bad, 'the object is not shown by ' + ' and '.join(bad) if bad else 'the object is shown')
P
