#!/bin/bash
# Two of five voters survive, and their logs end at the same entry, as is usual. One and the same command is run on both
# hosts, as a playbook does. Only one of them may become a cluster. Needs ten ports. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

FIVE = (1, 2, 3, 4, 5)
for n in (1, 2, 3): start(n, cluster=FIVE)
serving(1, 2, 3); time.sleep(1); stop(1, 2, 3)
ends = [tool('binnacle', 'recover', f'--data-dir=d{n}')[1].split('another host: ')[1].split()[0] for n in (1, 2)]
if ends[0].split('=')[2] != ends[1].split('=')[2]: broken('the logs differ: ' + ' '.join(ends))
done = [n for n in (1, 2) if tool('binnacle', 'recover', f'--data-dir=d{n}', *ends, '--lost=m3,m4,m5')[0] == 0]
if len(done) < 2: end(len(done) == 1, f'recovered on {len(done)} of them')
for n in done: start(n, cluster=FIVE)
serving(*done)
end(False, 'both were recovered, and each takes writes as a cluster of its own')
P
