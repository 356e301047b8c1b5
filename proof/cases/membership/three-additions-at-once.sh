#!/bin/bash
# Three healthy members are asked to add three voters at the same time, and none of those has started. The cluster keeps
# serving, since --strict-reconfig-check (the default) allows no change that costs the quorum. Some calls fail.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from overlap import *

leader, *others = found(3)
made = together(others, [(leader, 'add', {'peerURLs': [f'http://127.0.0.1:{P + 6 + k}']}) for k in range(3)])
if not made: broken('no member was added')
serves = until(lambda: put(leader), 30)
end(serves, f'{made} of 3 were added, and the cluster ' + ('serves' if serves else 'serves no more'))
P
