#!/bin/bash
# A store has stood at 92% of its quota, and nothing grows. After a restart it must take a small new key.
export BINNACLE_AUTOPILOT_ACTIONS=refuse-prefix=on
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

Q = '--quota-backend-bytes=32000000'
member = start(Q, BINNACLE_AUTOPILOT_ACTIONS=''); serves(member) or broken('the member did not start')
for n in range(2000):
    if int(post('maintenance/status')['dbSizeInUse']) > 29400000: break
    put(f'/registry/secrets/default/s{n}', os.urandom(30000)) or broken('a put failed'); time.sleep(0.01)
member.terminate(); member.wait()
serves(start(Q)) or broken('the member did not start again'); time.sleep(3)
code, text = call('/v3/kv/put', {'key': b64('/registry/secrets/default/new'), 'value': b64('v')})
end(code == 200, 'it is taken' if code == 200 else text[:200])
P
