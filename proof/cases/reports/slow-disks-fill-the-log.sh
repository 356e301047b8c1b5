#!/bin/bash
# All three disks take 10 ms to sync, and four clients write. As on etcd, no entry may be logged as missing.
# Needs cc. Uses six ports.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
from concurrent.futures import ThreadPoolExecutor

for i in range(3): delay(i, 0.01)
members = [start(i=i, of=3, before=[INTEROP + '/slowsync', f'delay{i}']) for i in range(3)]
all(serves(m, P + 2*i) for i, m in enumerate(members)) or broken('the cluster did not start')
with ThreadPoolExecutor(4) as clients: written = sum(map(bool, clients.map(put, map(str, range(200)))))
written > 100 or broken('most writes failed')
lines = sum('missing from unstable' in line for i in range(3) for line in open(f'log{i}'))
end(lines == 0, f'{lines} lines about the unstable log for {written} writes')
P
