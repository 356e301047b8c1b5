#!/bin/bash
# A namespace was deleted, and a deployment tool made it anew. Its claim has another uid and a new volume, with new data.
# If the old claim is written over it, Kubernetes releases the new volume and, under the policy Delete, erases it.
# So put-back must not replace an object of another uid unless it is forced. It should still write what is missing, or refuse.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
def fill(age):
    put('/registry/namespaces/shop', thing('Namespace', 'shop', {'uid': age + '-1'}))
    return put('/registry/persistentvolumeclaims/shop/data',
        thing('PersistentVolumeClaim', 'data', {'namespace': 'shop', 'uid': age + '-2'}, spec={'volumeName': age}))
put('/registry/configmaps/shop/by-hand', thing('ConfigMap', 'by-hand', {'namespace': 'shop', 'uid': 'old-3'})); before = fill('old')
for key in 'configmaps/shop/by-hand', 'persistentvolumeclaims/shop/data', 'namespaces/shop': delete('/registry/' + key)
fill('new')
done = run('binnacle', 'put-back', '--namespace=shop', f'--at={before}', '--yes')
if 'by-hand' not in done.stdout: unfit(done.stderr)
claim = json.loads(get('/registry/persistentvolumeclaims/shop/data'))
end(claim['spec']['volumeName'] == 'new', f'the claim has the {claim["spec"]["volumeName"]} volume, with exit code {done.returncode} and {done.stderr.count("Warning")} warnings')
P
