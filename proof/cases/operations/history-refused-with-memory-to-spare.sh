#!/bin/bash
# A member has 128 MiB, and nobody compacts. 1,000 small keys are updated 700 times each. etcd takes that well within
# the limit, so no put may be refused. Needs python3.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

start('--max-txn-ops=1000', before=('env', 'BINNACLE_JAVA_OPTS=-XX:MaxRAM=128m'))
update = {'success': [{'request_put': {'key': base64.b64encode(b'/k/%d' % k).decode()}} for k in range(1000)]}
for done in range(700):
    code, answer = post('/v3/kv/txn', update)
    if code != 200: end(False, f'after {done * 1000} updates: {answer.get("message")}')
end(True, 'all updates were taken')
P
