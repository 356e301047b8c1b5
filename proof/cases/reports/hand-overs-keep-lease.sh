#!/bin/bash
# Whoever leads has syncs of 100 ms for 6 s in every 21. A lease of 30 s that nobody renews must be gone after 70 s.
# Needs cc. Six ports.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for i in range(3): delay(i, 0)
members = [start(i=i, of=3, before=[INTEROP + '/slowsync', f'delay{i}']) for i in range(3)]
all(serves(m, P + 2*i) for i, m in enumerate(members)) or broken('the cluster did not start')
def write():
    while True: put('other', wait=2); time.sleep(0.05)
threading.Thread(target=write, daemon=True).start(); time.sleep(3)
lease = (post('lease/grant', TTL=30) or broken('no lease'))['ID']; began = time.time(); term = int(status()['raftTerm'])
post('kv/put', key=b64('event'), lease=lease) or broken('a put failed')
def disturb():
    for n in range(4):
        time.sleep(max(0, began + 1 + 21*n - time.time())); slow = [i for i in range(3) if leads(i)]
        for i in slow: delay(i, 0.1)
        time.sleep(6)
        for i in slow: delay(i, 0)
threading.Thread(target=disturb, daemon=True).start(); gone = False
while not gone and time.time() < began + 70:
    time.sleep(0.5); found = post('kv/range', wait=3, key=b64('event')); gone = bool(found) and 'kvs' not in found
end(gone, f'the key is {"gone" if gone else "still there"} after {time.time() - began:.0f} s and {int(status()["raftTerm"]) - term} changes of leader')
P
