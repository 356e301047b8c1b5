#!/bin/bash
# After a disaster one member is started with --force-new-cluster, and two others are added. The first has not been restarted since.
# It hangs for a while, and gets a snapshot. Its index is 60% full, so it reopens. It must follow the others again, as etcd does:
# all three still run, and it has every acknowledged put. The short kept log only saves time.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
import threading

FLAGS = ['--max-txn-ops=1000', '--snapshot-count=20', '--snapshot-catchup-entries=20', '--heartbeat-interval=300', '--election-timeout=3000']
SMALL = {'BINNACLE_JAVA_OPTS': '-XX:MaxRAM=128m -XX:TieredStopAtLevel=1', 'BINNACLE_AOT': 'off'}
def store(n, key, value): return call(n, 'kv/put', key=b64(key), value=b64(value))
start(1, *FLAGS, cluster=(1,), **SMALL); serving(1)
for part in range(34):  # 15 of the 25 MiB that the index may take
    puts = [{'requestPut': {'key': b64(f'/k/{part}/{i}/'.ljust(400, 'x'))}} for i in range(1000)]
    until(lambda: call(1, 'kv/txn', success=puts), 60) or broken('the keys were not taken')
stop(1)

start(1, *FLAGS, '--force-new-cluster', cluster=(1,), **SMALL); serving(1)
for n in 2, 3:
    until(lambda: len(members(1)) == n or call(1, 'cluster/member/add', peerURLs=[peer(n)]), 60) or broken('a member was not added')
    start(n, *FLAGS, '--initial-cluster-state=existing', cluster=range(1, n + 1), **SMALL); serving(n)

running[1].send_signal(signal.SIGSTOP)
for size in [400_000] * 15 + [1] * 60: until(lambda: store(2, 'while-away', 'v' * size), 60) or broken('the other two did not go on')
running[1].send_signal(signal.SIGCONT)
acknowledged, back = 0, threading.Event()
def count():
    global acknowledged
    while not back.wait(0.2):
        if store(2, 'counter', str(acknowledged + 1)): acknowledged += 1
writer = threading.Thread(target=count, daemon=True); writer.start()
until(lambda: 'applying snapshot' in open('log1').read() and put(1), 120) or broken('the member did not come back: ' + said(1))
time.sleep(10); back.set(); writer.join()
found = (call(1, 'kv/range', key=b64('counter')) or broken('a read failed')).get('kvs')
kept = int(base64.b64decode(found[0]['value'])) if found else 0
ended = [f'm{n}' for n in (2, 3) if exited(n)]
end(len(members(1)) == 3 and kept >= acknowledged and not ended,
    f'm1 lists {len(members(1))} of 3 members and has {kept} of {acknowledged} acknowledged puts; members that ended: {ended}')
P
