#!/bin/bash
# A member has the chart's defaults, 512 MiB and no limit on processors, on a node that has 96. A client puts a value of 1 MB, which
# --max-request-bytes allows, and reads it back. Both must work, as they do on two processors. Needs python3 and curl.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

def field(number, data):
    head, left = bytes([number << 3 | 2]), len(data)
    while left > 127: head += bytes([left & 127 | 128]); left >>= 7
    return head + bytes([left]) + data
def grpc(method, message):
    done = subprocess.run(['curl', '-sS', '-m', '30', '--http2-prior-knowledge', '-H', 'content-type: application/grpc', '-H', 'te: trailers',
        '--data-binary', '@-', '-D', 'head', f'http://127.0.0.1:{P}/etcdserverpb.KV/{method}'],
        input=b'\0' + len(message).to_bytes(4, 'big') + message, capture_output=True)
    if 'grpc-status: 0' not in open('head').read(): end(False, f'{method} failed: {done.stderr.decode().strip() or open("head").read()}')
    return done.stdout

start(before=('env', 'BINNACLE_JAVA_OPTS=-XX:ActiveProcessorCount=96 -XX:MaxRAM=512m'))
grpc('Put', field(1, b'large') + field(2, bytes(1_000_000)))
got = grpc('Range', field(1, b'large'))
end(len(got) > 1_000_000, f'the get returned {len(got)} bytes')
P
