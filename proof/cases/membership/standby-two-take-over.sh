#!/bin/bash
# Of two standbys only one takes over, also after a restart without the cluster. Old voters that return stop. No
# counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

ETCD = real(37); voters((1, 2), '--max-learners=2', program=ETCD); settings = {}
for n in (3, 4): settings[n] = add(n, '--max-learners=2'); launch(n, **settings[n], BINNACLE_AUDIT_LOG=f'audit{n}'); follows(n)
says(binnacle(1, 'member', 'add-standby', 'far5', '--peer-urls=' + peer(5), '--max-learners=2'), 1, 'no place')
until(lambda: os.path.exists('d3/member/standby'), 30)
running[3].terminate(); running[3].wait(); put(1, 'last'); follows(4); stop(1, 2); stale(4)
command = takeover(says(binnacle(4, 'doctor'), 3, 'stop the standby far4', 'Writes after'))
stop(4); launch(3, **settings[3]); until(lambda: own(3), 60)
other = takeover(says(binnacle(3, 'doctor'), 3, 'stop the standby far3', 'Writes after'))
newer = says(tool(*command), 1, 'stop far3 first').split('host: ')[1].split()[0]
stop(3); older = says(tool(*other, newer), 1, 'far4 has a newer log').split('host: ')[1].split()[0]
says(tool(*command, older), 0, 'add-standby far3')
launch(4, **settings[4], BINNACLE_AUDIT_LOG='audit4'); serving(4)
expect(has(4, 'last') and [m['name'] for m in members(4)] == ['far4'], members(4))
says(tool('binnacle', 'audit', 'k', 'audit3', 'audit4'), 2, 'Another history')
for n in (1, 2): launch(n, *identity(n, (1, 2)), '--max-learners=2', program=ETCD)
end(until(lambda: exited(1) and exited(2), 60) and put(4), 'the newer standby took over, and the old voters must stop')
P
