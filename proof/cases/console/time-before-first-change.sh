#!/bin/bash
# The console has watched all along, so it knows the revision of any time since its start, even if nothing changed before.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
member(); before = put('/a', '1'); api = console('--endpoints=' + URL); api('usage')
time.sleep(8); put('/a', '2')
found = api('moment', at='4s ago')
end(found.get('revision') == before, f'"4s ago", after 8 s of watching, should be revision {before}: {found}')
P
