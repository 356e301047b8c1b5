#!/bin/bash
# A member that joins asks the peers in its flags for the member list, and believes the first answer. A standby that lags
# must give none, or the new member would take the id of the one that it replaces. A learner of etcd 3.7 fails.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

ETCD = real(37); FLAGS = '--max-learners=2', *SHORT_LOG
line = Line(2, port=P)  # the standby's address sorts before the voter's, so it is asked first
def listed_at(n): return next(m['ID'] for m in members(4) if m['peerURLs'] == [peer(n)])
def add_learner(): until(lambda: call(4, 'cluster/member/add', peerURLs=[peer(3)], isLearner=True), 30) or broken('no learner is added')
voters((4,), *FLAGS, program=ETCD); add_learner()
settings = variables(says(binnacle(4, 'member', 'add-standby', 'far2', '--peer-urls=' + line.url, '--max-learners=2'), 0))
launch(2, **settings); follows(2)

stop(2); fill(4, 100); line.rate = 20_000; launch(2, **settings); receives(2)
for program in (ETCD, BIN + '/etcd'):
    call(4, 'cluster/member/remove', ID=listed_at(3)); add_learner()
    launch(3, *identity(3, (3,))[:2], f'--initial-cluster=far2={line.url},{named(3, 4)}', '--initial-cluster-state=existing', *FLAGS, program=program)
    joined = lambda: 'kvs' in (call(3, 'kv/range', key=b64('k'), serializable=True) or {})
    expect(until(lambda: exited(3) or joined(), 40) and not exited(3), f'{program} does not join: ' + said(3))
    stop(3); wipe(3)
end(True, 'etcd and Binnacle join beside a standby with an old member list')
P
