#!/bin/bash
# One member is lost, and another starts on a copy of its directory. It must pass /livez, serve no key, and tell /readyz and
# the doctor what it waits for. The command that it names must end the wait. No counterpart in etcd, which does not wait.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for n in (1, 2, 3): start(n)
serving(1, 2, 3); write(1, 3); stop(2, 3)
subprocess.run(['cp', '-a', 'd2', 'copy'], check=True); wipe(2); os.rename('copy', 'd2'); start(2)
until(lambda: page(2, '/livez') == 'ok\n', 60) or end(False, 'it fails /livez: ' + said(2))
'is a copy' in page(2, '/readyz') or end(False, '/readyz says ' + page(2, '/readyz'))
if call(2, 'kv/range', key=b64('k'), serializable=True): end(False, 'it serves keys that may be old')
text = tool('binnacle', 'doctor', '--dial-timeout=10s', '--endpoints=' + client(1))[1]
'run: ' in text or end(False, 'the doctor says: ' + ' '.join(text.split()))
subprocess.run(BIN + '/' + text.split('run: ')[1].splitlines()[0], shell=True, check=True)
until(lambda: has(2, 'k'), 30) or end(False, 'it still waits: ' + said(2))
code, text = tool('etcdctl', '--endpoints=' + client(2), '--command-timeout=30s', 'put', 'k', 'v')
end(code == 0, 'after its command, a put gives ' + text.strip())
P
