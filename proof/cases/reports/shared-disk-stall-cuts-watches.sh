#!/bin/bash
# The disks of all three members pause for 8 s, as on shared storage. autopilot.md sheds clients only if "the others are a quorum"; here
# nobody could serve them better. Watches must stay open, as they do on etcd. Needs cc. Uses six ports.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for i in range(3): delay(i, 0)
members = [start(i=i, of=3, before=[INTEROP + '/slowsync', f'delay{i}']) for i in range(3)]
all(serves(m, P + 2*i) for i, m in enumerate(members)) or broken('the cluster did not start')
def watches(i, name): return sum(float(l.split()[-1]) for l in call('/metrics', port=P + 2*i)[1].splitlines()
    if l.startswith(f'grpc_server_{name}_total') and '"Watch"' in l)
for i in range(3):
    running.append(subprocess.Popen([BIN + '/etcdctl', f'--endpoints=127.0.0.1:{P+2*i}', '--dial-timeout=60s', 'watch', 'a'],
        stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL))
    any(watches(i, 'started') or time.sleep(0.2) for _ in range(300)) or broken('a watch did not begin')
def write():
    while True: call('/v3/kv/put', {'key': b64('b')}, wait=0.2); time.sleep(0.1)
threading.Thread(target=write, daemon=True).start(); time.sleep(1)
if any(watches(i, 'handled') for i in range(3)): broken('a watch ended before the stall')
for i in range(3): delay(i, 60)
time.sleep(8)
for i in range(3): delay(i, 0)
all(serves(m, P + 2*i) for i, m in enumerate(members)) or broken('the cluster did not come back')
cut = sum(watches(i, 'handled') > 0 for i in range(3))
end(cut == 0, f'{cut} of 3 members ended their watch')
P
