#!/bin/bash
# Small charts give a member 128 MiB, and probe it with `etcdctl endpoint health` inside that limit. After 20,000 updates of 2 kB on 2,000
# keys, the two must fit. Only memory that the kernel cannot reclaim is counted. The JVMs are told the limit by MaxRAM.
# BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: the preparation failed.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
limit = {'BINNACLE_JAVA_OPTS': '-XX:MaxRAM=128m'}
member = start(**limit)
serves(member) or broken('the member did not start')
def held(p):
    try: return sum(int(l.split()[1]) for l in open(f'/proc/{p.pid}/status') if l.startswith(('RssAnon', 'RssShmem', 'VmPTE'))) // 1024
    except OSError: return 0
for n in range(2000):
    code, out = call('/v3/kv/txn', {'success': [{'request_put': {'key': b64(f'/k/{(10*n + j) % 2000}'), 'value': b64(os.urandom(2000))}}
        for j in range(10)]})
    code == 200 or end(False, f'write {n} failed: {out}')
probe = subprocess.Popen([BIN + '/etcdctl', f'--endpoints=127.0.0.1:{P}', '--dial-timeout=30s', 'endpoint', 'health'],
    stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL, env={**os.environ, **limit})
alone = peak = held(member)
while probe.poll() is None: peak = max(peak, held(member) + held(probe)); time.sleep(0.01)
probe.returncode == 0 or end(False, f'the probe ended with {probe.returncode}')
end(peak < 128, f'the member holds {alone} MiB, and {peak} MiB with its probe')
P
