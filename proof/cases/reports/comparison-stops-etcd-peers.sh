#!/bin/bash
# One member joins two of etcd's, and nothing is wrong. It must not make them scan their keys, for etcd ends no write during a scan.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

ETCD = os.environ.get('BINNACLE_ETCD37', INTEROP + '/target/etcd37') + '/server'
if not os.path.exists(ETCD): print('real etcd is not built: run proof/interop/build'); sys.exit(77)
members = [start(i=i, of=3, program=ETCD) for i in range(2)]
all(serves(m, P + 2*i) for i, m in enumerate(members)) or broken('etcd did not start')
for n in range(300):
    post('kv/txn', success=[{'request_put': {'key': b64(f'k{n}/{k}'), 'value': b64('v' * 1500)}} for k in range(100)]) or broken('a put failed')
serves(start(i=2, of=3), P + 4) or broken('the third member did not start')
def scans(part): return [float(l.split()[-1]) for i in range(2) for l in call('/metrics', port=P + 2*i)[1].splitlines()
    if l.startswith('etcd_mvcc_hash_rev_duration_seconds_' + part)]
stop = time.time() + 20; longest = 0
while time.time() < stop: began = time.time(); put('probe'); longest = max(longest, time.time() - began); time.sleep(0.01)
len(scans('count')) == 2 or broken('etcd shows no metrics')
end(not any(scans('count')), f'in 20 s the two etcd members made {sum(scans("count")):.0f} scans of {int(status()["dbSize"]) // 10**6} MB, '
    f'{sum(scans("sum")):.2f} s in all; the longest put took {longest:.2f} s')
P
