#!/bin/bash
# One deletion of a prefix with 100,000 keys is the accident that the console is for. History and Undo must list it.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
member()
for first in range(0, 100_000, 125):
    ask(URL + '/v3/kv/txn', {'success': [{'requestPut': {'key': b64(f'/jobs/{n:06}'), 'value': b64('x')}} for n in range(first, first + 125)]})
api = console('--endpoints=' + URL); api('usage'); put('/other', 'before')
ask(URL + '/v3/kv/deleterange', {'key': b64('/jobs/'), 'rangeEnd': b64('/jobs0')})
last = put('/other', 'after'); until(lambda: api('changes', limit=1)['revision'] == last)
listed = api('changes', kind='deleted')['changes']; bursts = [b for b in api('timeline')['bursts'] if b['kind'] == 'deleted']
end(bool(listed and bursts), f'after 100,000 keys were deleted at once, History lists {len(listed)} deletions and Undo offers {len(bursts)}')
P
