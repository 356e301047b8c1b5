#!/bin/bash
# The quota is full. The operator follows etcd's runbook: delete some keys (8%), compact, defragment, disarm. Writes must then work,
# since a good part of the quota is free.
export BINNACLE_AUTOPILOT_ACTIONS=refuse-prefix=on
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

serves(start('--quota-backend-bytes=16000000')) or broken('the member did not start')
n = fill(lambda n: f'shop/meta/segments/{n:05}')
for k in range(1, n * 8 // 100): call('/v3/kv/deleterange', {'key': b64(f'shop/meta/segments/{k:05}')})
for words in (['compact', '--physical', status()['header']['revision']], ['defrag'], ['alarm', 'disarm']):
    code, out = run('etcdctl', f'--endpoints=127.0.0.1:{P}', '--dial-timeout=30s', '--command-timeout=60s', *words)
    code == 0 or broken(out)
for _ in range(15):
    code, out = try_put('shop/meta/segments/new', 'x')
    if code == 200: end(True, 'the runbook brings writes back')
    time.sleep(1)
end(False, f"with {int(status()['dbSizeInUse']) // 160000}% in use: {json.loads(out)['message']}")
P
