#!/bin/bash
# Three pods have no persistence. An upgrade has replaced pod 2, and no node has room for the new pod 1. A rollback then
# stops pod 2 first, which here is the leader. The cluster must keep its data, and become whole again.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from pods import *

prod = Release('prod', 1, 3, claims=False); prod.start(0, 1, 2); prod.expect(0, 1, 2); prod.write('kept')
prod.delete(1); prod.lead(2)
prod.delete(2)
if not until(lambda: prod.has(0, 'kept'), 10): end(False, 'the quorum has ended with pod 2')
prod.start(2); prod.expect(2); prod.start(1); prod.expect(1)
end(prod.has(1, 'kept') and len(prod.members(1)) == 3, f'the cluster has {len(prod.members(1))} members again')
P
