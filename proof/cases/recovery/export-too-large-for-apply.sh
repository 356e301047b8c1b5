#!/bin/bash
# "kubectl apply" copies an object into an annotation, which may have 256 KiB. So it refuses a larger ConfigMap, such as a
# dashboard, and takes the rest. The export must say so and name "kubectl apply --server-side" or "kubectl create".
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
put('/registry/namespaces/shop', thing('Namespace', 'shop'))
put('/registry/configmaps/shop/dashboard', thing('ConfigMap', 'dashboard', {'namespace': 'shop'}, data={'a.json': 'x' * 300_000}))
done = run('binnacle', 'export', '--namespace=shop')
if 'dashboard' not in done.stdout: unfit(done.stderr)
said = done.stderr + ''.join(line for line in done.stdout.splitlines() if line.startswith('#'))
end('--server-side' in said or 'kubectl create' in said, 'it says only: ' + ' / '.join(done.stderr.splitlines()))
P
