#!/bin/bash
# Secrets were stored in the clear, and then encrypted. An API server without the provider "identity" cannot read a plain one,
# and then fails every list of Secrets, in all namespaces. So where each living Secret is encrypted, put-back must treat a
# plain one as it treats an unused key: name the danger, and write nothing without --force.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
put('/registry/namespaces/shop', thing('Namespace', 'shop'))
before = put('/registry/secrets/shop/db', thing('Secret', 'db', {'namespace': 'shop'}, data={'password': b64('x')}))
for key in 'shop/db', 'kube-system/other': put('/registry/secrets/' + key, 'k8s:enc:aescbc:v1:key1:' + 'c' * 64)
delete('/registry/secrets/shop/db'); delete('/registry/namespaces/shop')
done = run('binnacle', 'put-back', '--namespace=shop', f'--at={before}', '--yes')
if 'secrets/shop/db' not in done.stdout: unfit(done.stderr)
end(get('/registry/secrets/shop/db') == '', f'put-back of a plain Secret: exit code {done.returncode} and {done.stderr.count("Warning")} warnings')
P
