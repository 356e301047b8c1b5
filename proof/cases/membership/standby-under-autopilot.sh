#!/bin/bash
# The autopilot's mode full promotes a learner, but neither a standby nor its successor after a wipe. One that is
# promoted by hand is a voter like any other. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

FULL = dict(BINNACLE_AUTOPILOT='full', BINNACLE_AUTOPILOT_PATIENCE='1s')
voters((1,), '--max-learners=2', **FULL)
settings = {**add(2, '--max-learners=2'), **FULL}; launch(2, **settings); follows(2)
old = listed(2)['ID']; stop(2); wipe(2); launch(2, **settings); follows(2)
expect(listed(2)['ID'] != old, 'the wiped standby has kept its id')
expect('promote' not in binnacle(1, 'doctor')[1], 'the doctor advises a promotion')
call(1, 'cluster/member/add', peerURLs=[peer(3)], isLearner=True)
launch(3, *identity(3, (1, 2, 3)), '--initial-cluster-state=existing', '--max-learners=2', program=real(37))
expect(until(lambda: 'isLearner' not in listed(3), 60), 'the later learner is not promoted')
expect(listed(2).get('isLearner'), 'the standby was promoted')
for _ in range(2): call(1, 'kv/compaction', revision=put(1)['header']['revision'], physical=True)
expect(until(lambda: own(2)['hashesAgreed'], 30), own(2))
until(lambda: call(1, 'cluster/member/promote', ID=listed(2)['ID']), 30) or broken('the promotion by hand fails')
serving(2)
expect(until(lambda: listed(2).get('clientURLs') == [client(2)], 30), 'the new voter is hidden from clients')
expect('far2 was a standby, and votes now' in binnacle(1, 'doctor')[1], 'the doctor does not mention the promotion')
says(binnacle(1, 'member', 'remove-standby', 'far2'), 1, 'no single standby')
stop(2, 3); launch(2, **settings); serving(2)
end(listed(2)['name'] == 'far2', 'only a person has promoted the standby, which is now ' + listed(2)['name'])
P
