#!/bin/bash
# Two of three members are given up, and the survivor is recovered. Then the two come back and can reach it. They must not
# take writes as a second cluster. After etcd's --force-new-cluster, which this case uses where there is no program
# `binnacle`, the survivor tells them that they are removed, and they exit.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

for n in (1, 2, 3): start(n)
serving(1, 2, 3); stop(2, 3, 1)
if os.path.exists(BIN + '/binnacle'):
    must('binnacle', 'recover', '--data-dir=d1', '--lost=m2,m3'); start(1)
else:
    start(1, '--force-new-cluster')
serving(1); put(1, 'recovered') or broken('no write')
start(2); start(3)
if until(lambda: put(2, 'split') or exited(2) and exited(3), 25) and not exited(2) and not until(lambda: exited(2) or exited(3), 5):
    end(False, 'two clusters take writes: m1, and the old m2 and m3, which lack what m1 has written since')
end(True, 'the old members take no writes')
P
