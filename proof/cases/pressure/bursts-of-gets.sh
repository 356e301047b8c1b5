#!/bin/bash
# A member has the chart's 512 MiB. Clients send bursts of gets, each 60 MB or more in all, and read as fast as they can: over one
# connection or many, and as JSON. So they do with small puts that ask for large previous values. All must be answered, as by etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

start(0); until('the member did not start', lambda: call(0, '/health'))
def by_grpc(count, size, answered, request=lambda i: ('KV/Range', field(1, b'large'))):
    link, got = Grpc(65535), {}
    try:
        for i in range(count): link.call(2 * i + 1, *request(i), True)
        left = count
        for stream, data in link.data():
            got[stream] = got.get(stream, 0) + len(data); link.grant(stream, len(data))
            if got[stream] > size >= got[stream] - len(data): answered.append(1); left -= 1
            if not left: return
    except OSError: pass
def by_puts(count, size, answered):
    for i in range(count): until('the put failed', lambda: put(0, f'old{i}', 'v' * size))
    by_grpc(count, size, answered, lambda i: ('KV/Put', field(1, b'old%d' % i) + b'\x20\x01'))
def by_json(count, size, answered):
    if call(0, '/v3/kv/range', {'key': b64('large')}, 100): answered.append(1)
for client, connections, count, size in ((by_grpc, 1, 60, 1_000_000), (by_grpc, 1, 1000, 60_000), (by_grpc, 100, 1, 1_000_000),
        (by_json, 100, 1, 1_000_000), (by_puts, 1, 80, 1_000_000)):
    until('the put failed', lambda: put(0, 'large', 'v' * size))
    answered = []
    threads = [threading.Thread(target=client, args=(count, size, answered), daemon=True) for i in range(connections)]
    for each in threads: each.start()
    limit = time.time() + 120
    for each in threads: each.join(max(0, limit - time.time()))
    if len(answered) < connections * count:
        end(False, f'{len(answered)} of {connections * count} gets of {size} bytes over {connections} connections were answered ({client.__name__})')
end(True, f'all gets were answered; the server held up to {peak_mib()} MiB')
P
