#!/bin/bash
# The doctor is given --endpoints. Its cures are meant to be pasted, so they must go to that cluster and not to whatever
# answers at the default endpoint. The case only reads them. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for n in (1, 2, 3): start(n)
serving(1, 2, 3); stop(3)
text = tool('binnacle', 'doctor', '--endpoints=' + client(1))[1]
cures = [l.strip() for l in text.splitlines() if l.strip().startswith(('binnacle member', 'etcdctl '))]
bare = [c for c in cures if '--endpoints' not in c]
end(not bare or 'ETCDCTL_ENDPOINTS' in text, f'"{bare[0]}" names no endpoint' if bare else 'the cures name the cluster')
P
