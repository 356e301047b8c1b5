#!/bin/bash
# An API server whose --etcd-prefix is not /registry, as in OpenShift. Secrets, ConfigMaps and events fill 91% of the quota. A new pod and
# a new node's Lease must still be stored: etcd takes them, and so does Binnacle under /registry.
export BINNACLE_AUTOPILOT_ACTIONS=refuse-prefix=on
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

serves(start('--quota-backend-bytes=16000000')) or broken('the member did not start')
try_put('compact_rev_key', '0'); try_put('/kubernetes.io/leases/kube-node-lease/n1', 'a')
kinds = ['secrets', 'configmaps', 'secrets', 'events', 'secrets']
fill(lambda n: f'/kubernetes.io/{kinds[n % 5]}/ci/x{n}', lambda: int(status()['dbSizeInUse']) > 14_560_000)
for key in ('/kubernetes.io/pods/shop/web', '/kubernetes.io/leases/kube-node-lease/n2'):
    code, out = try_put(key, 'x')
    code == 200 or end(False, f"{key}: {json.loads(out)['message']}")
end(True, 'pods and Leases are stored')
P
