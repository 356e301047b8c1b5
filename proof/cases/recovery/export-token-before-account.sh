#!/bin/bash
# Kubernetes deletes a Secret of the type service-account-token whose account does not exist. kubectl applies a file in its
# order, prints "created", and the Secret is gone. So an export must have the accounts before the Secrets.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
put('/registry/namespaces/shop', thing('Namespace', 'shop'))
put('/registry/serviceaccounts/shop/ci', thing('ServiceAccount', 'ci', {'namespace': 'shop'}))
put('/registry/secrets/shop/ci-token', thing('Secret', 'ci-token', {'namespace': 'shop', 'annotations': {'kubernetes.io/service-account.name': 'ci'}},
    type='kubernetes.io/service-account-token', data={'token': b64('x')}))
done = run('binnacle', 'export', '--namespace=shop', '--show-secrets')
kinds = re.findall(r'(?m)^kind: (\w+)', done.stdout)
if len(kinds) != 3: unfit(done.stderr)
end(kinds.index('ServiceAccount') < kinds.index('Secret'), f'the order is {kinds}')
P
