#!/bin/bash
# A standby receives our leader's database over a slow line. A defragmentation still shrinks the file, and writes that
# fitted before still fit. etcd 3.7 stops at the first, and raises NOSPACE at the second.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

voters((1,), *SHORT_LOG, '--quota-backend-bytes=64000000', BINNACLE_AUTOPILOT='off'); line = Line(2)
def compact(): call(1, 'kv/compaction', revision=put(1)['header']['revision'], physical=True)
def rewrite(keys):
    for key in range(keys):
        expect(call(1, 'kv/put', key=b64(f'key{key}'), value=b64('x' * 100_000)), 'a write is refused: ' + said(1))
        if key % 10 == 0: compact()
def gave_up(why): return any('slow receiver' in l and why in l for l in open('log1'))
settings = add_behind(2, line); launch(2, **settings); follows(2); stop(2)
fill(1, 200, 100_000); fill(1, 200, 100_000); compact()
line.rate = 200_000; launch(2, **settings); receives(2)
says(tool('etcdctl', '--endpoints=' + client(1), '--command-timeout=60s', 'defrag'), 0)
size = int(call(1, 'maintenance/status')['dbSize'])
expect(size < 30_000_000 and gave_up('defragmentation'), f'20 MB of values have a file of {size} bytes')

stop(2); rewrite(480); launch(2, **settings); receives(2); rewrite(480)
expect(gave_up('quota'), 'the transfer never came near the quota')
line.rate = 0; follows(2)
end(True, 'the leader gave up two transfers, refused no write, and the standby caught up')
P
