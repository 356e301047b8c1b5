#!/bin/bash
# A StatefulSet with "whenDeleted: Delete" owns its claims, and a database's operator owns claims and passwords. A controller
# does not make those again: it makes an empty volume and another password. The export must hold them, or name each one.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
owner = {'namespace': 'shop', 'ownerReferences': [{'apiVersion': 'apps/v1', 'kind': 'StatefulSet', 'name': 'db', 'uid': '1', 'controller': True}]}
put('/registry/namespaces/shop', thing('Namespace', 'shop'))
put('/registry/persistentvolumeclaims/shop/data-db-0', thing('PersistentVolumeClaim', 'data-db-0', owner, spec={'volumeName': 'disk-7'}))
put('/registry/secrets/shop/db-superuser', thing('Secret', 'db-superuser', owner, data={'password': b64('x')}))
done = run('binnacle', 'export', '--namespace=shop', '--show-secrets')
if 'kind: Namespace' not in done.stdout: unfit(done.stderr)
lost = [name for name in ('data-db-0', 'db-superuser') if name not in done.stdout + done.stderr]
end(not lost, f'{lost} are neither exported nor named: ' + done.stderr.splitlines()[-1])
P
