#!/bin/bash
# Looking must not hurt a cluster. On real etcd with 100,000 keys that were written in batches, the console's start must cost
# the member under 10 s of processor time, and so must deleting them under the open console. etcd's cost for a watch with
# "fragment" is quadratic in the events of a fragment.
# ETCD: the program of real etcd 3.7.3; by default the one that proof/interop/build made.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
if not os.environ.get('ETCD'): print('name real etcd in ETCD'); sys.exit(2)
os.symlink(os.environ['ETCD'], 'etcd'); own, BIN = BIN, D; member(); BIN = own; pid = started[0].pid
for first in range(0, 100_000, 125):
    ask(URL + '/v3/kv/txn', {'success': [{'requestPut': {'key': b64(f'/jobs/{n:06}'), 'value': b64('x')}} for n in range(first, first + 125)]})
def cpu(): return sum(map(int, open(f'/proc/{pid}/stat').read().split()[13:15])) / os.sysconf('SC_CLK_TCK')
before = cpu(); api = console('--endpoints=' + URL)
while cpu() - before < 10 and not api('timeline')['reading'] is None: time.sleep(0.5)
opening = cpu() - before
if opening >= 10: end(False, f'the member has spent {opening:.0f} s on the start of the console')
before = cpu(); ask(URL + '/v3/kv/deleterange', {'key': b64('/jobs/'), 'rangeEnd': b64('/jobs0')})
until(lambda: cpu() - before >= 10 or any(b['kind'] == 'deleted' for b in api('timeline')['bursts']))
end(cpu() - before < 10, f'the member has spent {opening:.1f} s on the start of the console, and {cpu() - before:.1f} s on a deletion')
P
