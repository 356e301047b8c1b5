#!/bin/bash
# Space must name what fills the store. Here 40 MB are old values of one key, followed by 21,000 small writes.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
import concurrent.futures
member('--unsafe-no-fsync', '--auto-compaction-retention=0')
for n in range(80): put('/hog/report', str(n % 10) * 500_000)
with concurrent.futures.ThreadPoolExecutor(8) as pool: list(pool.map(lambda n: put('/beat/1', 'x'), range(21_000)))
usage = console('--endpoints=' + URL)('usage', prefix='/')
size = {share['name']: share['liveBytes'] + share['historyBytes'] for share in usage['shares']}
used = int(ask(URL + '/v3/maintenance/status', {'a': 0})['dbSizeInUse'])
end(size.get('/hog/', 0) > used / 2, f'the store uses {used} bytes, nearly all for /hog/; Space shows {size}')
P
