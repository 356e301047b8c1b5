#!/bin/bash
# Three members have 256 MiB each, and an index that is 79% full. One bit of a value flips in one database. That member must be repaired
# in its process, although two indexes do not fit. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
import re

FLAGS = ['--max-txn-ops=1000', '--heartbeat-interval=500', '--election-timeout=5000']
SMALL = {'BINNACLE_JAVA_OPTS': '-XX:MaxRAM=256m -XX:TieredStopAtLevel=1', 'BINNACLE_AOT': 'off'}
GOOD = 'the-right-value-' * 4
def metric(name): return float((re.search(f'(?m)^{name} (.*)', page(3, '/metrics')) or [0, 0])[1])
def value(): return (call(3, 'kv/range', key=b64('marked')) or {}).get('kvs', [{}])[0].get('value')
for n in 1, 2, 3: start(n, *FLAGS, **SMALL)
serving(1, 2, 3)
call(1, 'kv/put', key=b64('marked'), value=b64(GOOD)) or broken('the value was not taken')
until(lambda: metric('binnacle_hash_compared_timestamp_seconds') > 0, 90) or broken('the members did not compare their keys')
for part in range(142):  # so that nothing warns yet
    puts = [{'requestPut': {'key': b64(f'/k/{part}/{i}/'.ljust(500, 'x'))}} for i in range(1000)]
    until(lambda: call(1, 'kv/txn', success=puts), 60) or broken('the keys were not taken')
until(value, 60) or broken('the third member did not catch up')
used = metric('binnacle_limit_used{limit="index_bytes"}') / metric('binnacle_limit_max{limit="index_bytes"}')
running[3].terminate(); running[3].wait()
with open('d3/member/snap/db', 'r+b') as file:
    for found in re.finditer(GOOD.encode(), file.read()): file.seek(found.start()); file.write(b'T')  # one bit

start(3, *FLAGS, **SMALL)
until(lambda: exited(3) or value() == b64(GOOD), 200)
right = value() == b64(GOOD) and os.path.exists('d3/member/snap/db.damaged')
end(right, f'with its index {used:.0%} full, the member ' + ('was repaired' if right else ('ended: ' if exited(3) else 'was not repaired: ') + said(3)))
P
