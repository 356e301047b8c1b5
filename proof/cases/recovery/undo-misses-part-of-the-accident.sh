#!/bin/bash
# One loop deletes 33 keys under /app/, one by one: 30 users and 3 settings. An Undo in History must bring back all 33, and one
# that brings back only the users must name the settings.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
SETTINGS = ['/app/licence', '/app/schema', '/app/settings']; KEYS = SETTINGS + [f'/app/users/{n:02}' for n in range(30)]
for key in KEYS: put(key, 'x')
api = console('--endpoints=' + URL)
for key in KEYS: delete(key)
last = put('other', 'x') - 1
bursts = until(lambda: [one for one in api('timeline')['bursts'] if one['kind'] == 'deleted' and one['last'] == last])
plans = [api('undo/plan', {'prefix': one['name'], 'deletion': f"{one['first']}-{one['last']}"}) for one in bursts]
parts = [plan for plan in plans if plan['added'] < 33]
end(len(parts) < len(plans) and all(key in (plan.get('rest') or '') for plan in parts for key in SETTINGS),
    ' | '.join(f"{plan['sentence']} {plan.get('rest') or ''}" for plan in plans))
P
