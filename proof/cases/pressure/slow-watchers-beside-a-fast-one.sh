#!/bin/bash
# A member has the chart's 512 MiB. Forty clients on slow links (64 kB/s each) catch up on 2.4 MB of history. Another client, on a fast
# link, watches another key. Its events must come at once, as they do from etcd, which needs 150 MiB for this.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

SLOW, RATE, SECONDS = 40, 64000, 15
start(0); until('the member did not start', lambda: call(0, '/health'))
for part in range(8):
    puts = [{'requestPut': {'key': b64(f'/far/{part}/{i}'), 'value': b64('v' * 3000)}} for i in range(100)]
    until('the keys were not taken', lambda: call(0, '/v3/kv/txn', {'success': puts}))
closed, arrived = [], {}
def slow():
    link = Grpc(65535); link.call(1, 'Watch/Watch', field(1, field(1, b'/far/') + field(2, b'/far0') + b'\x18\x01'), False)
    try:
        for stream, data in link.data(): time.sleep(len(data) / RATE); link.grant(1, len(data))
    except OSError: pass
    closed.append(1)
def fast():
    link = Grpc(1 << 30); link.call(1, 'Watch/Watch', field(1, field(1, b'/near')), False); rest = b''
    for stream, data in link.data():
        arrived.setdefault('created', 0); rest = rest[-16:] + data
        for number in re.findall(rb'#(\d+)#', rest): arrived.setdefault(int(number), time.time())
threading.Thread(target=fast, daemon=True).start(); until('the watch was not created', lambda: 'created' in arrived)
def delays(numbers):
    acknowledged = {}
    for number in numbers:
        until('a put failed', lambda: put(0, '/near', f'#{number}#'.ljust(5000))); acknowledged[number] = time.time(); time.sleep(0.25)
    until('an event did not arrive', lambda: all(each in arrived for each in numbers))
    return sorted(max(0, arrived[each] - acknowledged[each]) for each in numbers)
alone = delays(range(20))
alone[-1] < 2 or broken('the machine is too busy')
for i in range(SLOW): threading.Thread(target=slow, daemon=True).start()
beside = delays(range(100, 100 + 4 * SECONDS))
end(beside[-1] < 5 and not closed, f'beside {SLOW} slow watchers, {sum(each > 1 for each in beside)} of {len(beside)} events were over 1 s late, the latest {beside[-1]:.1f} s '
    f'(alone {alone[-1]:.2f} s); {len(closed)} connections were closed; the server held up to {peak_mib()} MiB')
P
