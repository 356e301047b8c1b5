#!/bin/bash
# A watcher pauses for a moment while 60 values of 200 kB are written. Most gRPC clients (Python, Node, Rust, Java, C++) refuse a
# message of over 4 MiB, and their watch ends. etcd sends these revisions one by one, so no message may be that large.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

start(0, mib=8192); until('the member did not start', lambda: call(0, '/health'))
watch = Grpc(65535); watch.call(1, 'Watch/Watch', field(1, field(1, b'/conf/') + field(2, b'/conf0')), False)
frames = watch.data(); next(frames)
for n in range(60): put(0, f'/conf/{n}', 'v' * 200_000) or broken('a put failed')
put(0, '/conf/last-key', '') or broken('a put failed')
watch.grant(1, 1 << 30)
rest, largest = bytearray(), 0
for stream, data in frames:
    rest += data
    while len(rest) >= 5 and len(rest) >= 5 + (size := int.from_bytes(rest[1:5], 'big')):
        largest = max(largest, size)
        if b'/conf/last-key' in rest[:5 + size]: end(largest <= 4 << 20, f'the largest watch response had {largest} bytes; clients take 4194304')
        del rest[:5 + size]
end(False, 'the connection was closed')
P
