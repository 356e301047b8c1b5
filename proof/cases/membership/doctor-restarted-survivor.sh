#!/bin/bash
# The quorum is lost, and the survivor has been restarted, as after a power cut or a failed liveness probe. The doctor
# "needs no quorum", so it must speak of the quorum and name the cure. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for n in (1, 2, 3): start(n)
serving(1, 2, 3); stop(2, 3, 1); start(1)
until(lambda: 'starting a new election' in open('log1').read(), 30) or broken('m1 did not start')
code, text = tool('binnacle', 'doctor', '--endpoints=' + ','.join(map(client, (1, 2, 3))))
end('quorum' in text and 'recover' in text, f'exit code {code}: ' + ' '.join(text.split())[:200])
P
