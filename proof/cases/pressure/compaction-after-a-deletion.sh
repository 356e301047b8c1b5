#!/bin/bash
# A member has 32 processors and ample memory. Sixteen clients watch a prefix, and read at once. Another deletes its 1,000 keys,
# puts one key, and compacts to that revision. Every watcher must get the deletion, as from etcd, and as on two processors.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

ROUNDS, WATCHERS = 4, 16
start(0, '--max-txn-ops=2000', mib=8192, java='-XX:ActiveProcessorCount=32'); until('the member did not start', lambda: call(0, '/health'))
def read(frames, got):
    for stream, data in frames:
        got.append(data)
        if b'/k/end' in b''.join(got[-2:]) or len(got) == 1 and len(data) < 100 and b'\x20\x01' in data: return
missed = []
for each in range(ROUNDS):
    until('the keys were not taken', lambda: call(0, '/v3/kv/txn', {'success': [{'requestPut': {'key': b64(f'/k/{i}')}} for i in range(1000)]}))
    revision = int(until('a put failed', lambda: put(0, 'other', 'v'))['header']['revision']) + 2
    readers = []
    for i in range(WATCHERS):
        watch = Grpc(1 << 30); watch.call(1, 'Watch/Watch', field(1, field(1, b'/k/') + field(2, b'/k0')), False)
        frames, got = watch.data(), []; next(frames)
        readers.append((threading.Thread(target=read, args=(frames, got), daemon=True), got, watch)); readers[-1][0].start()
    link = Grpc(1 << 30); answers = link.data(); time.sleep(0.5)
    steps = [('DeleteRange', field(1, b'/k/') + field(2, b'/k0')), ('Put', field(1, b'other')), ('Compact', bytes([8, revision]))]
    for number, (method, message) in enumerate(steps): link.call(2 * number + 1, 'KV/' + method, message, True); next(answers)
    until('a put failed', lambda: put(0, '/k/end', 'v'))
    for reader, got, watch in readers:
        reader.join(60); reader.is_alive() and broken('a watcher got neither the last event nor a cancellation')
        missed.append(b'/k/999' not in b''.join(got)); watch.socket.shutdown(socket.SHUT_RDWR)
end(not any(missed), f'{sum(missed)} of {len(missed)} watchers that were up to date were cancelled, and did not get the deletion')
P
