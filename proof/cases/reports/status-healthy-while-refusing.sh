#!/bin/bash
# While a member refuses the writes of the only application, `binnacle status` must not exit with 0: no alarm is raised and /health is
# true, so scripts have nothing else to go by. No counterpart in etcd.
export BINNACLE_AUTOPILOT_ACTIONS=refuse-prefix=on
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

serves(start('--quota-backend-bytes=16000000')) or broken('the member did not start')
fill(lambda n: f'shop/meta/segments/{n:05}')
until(lambda: 'PREFIX FULL:shop/' in call('/health')[1], 10) or end(False, '/health says ' + call('/health')[1])
code, out = run('binnacle', 'status', f'--endpoints=127.0.0.1:{P}', '--dial-timeout=30s')
end(code == 2 and 'refuses new keys' in out, f'status exits with {code}: {out.splitlines()[0]}')
P
