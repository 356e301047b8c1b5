#!/bin/bash
# A standby that is dead, rolled back, wiped or left behind by a restore never disturbs etcd, never claims to be
# current, and comes back by the commands that are named. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

ETCD = real(37); voters((1, 2, 3), program=ETCD)
settings = add(4); launch(4, **settings); follows(4)
term = put(1)['header']['raft_term']
must('etcdctl', '--endpoints=' + client(4), 'snapshot', 'save', 'saved.db')
stop(4); shutil.copytree('d4', 'copy')
says(binnacle(1, 'status'), 0, 'standby far4', 'does not answer')
says(binnacle(1, 'check', 'takeover'), 0)
launch(4, **settings); write(1, 1); follows(4)
for mishap in ('rolled back', 'wiped'):
    old = '%x' % int(listed(4)['ID']); stop(4); wipe(4)
    if mishap == 'rolled back': shutil.copytree('copy', 'd4')
    launch(4, **settings)
    expect(until(lambda: exited(4), 60) and 'binnacle member replace ' + old in open('log4').read(), f'{mishap}: ' + said(4))
    if mishap == 'rolled back': must('binnacle', 'set-aside', 'member', '--data-dir=d4')
    says(binnacle(1, 'member', 'replace', old, '--wait=1s'), 1, '--name=far4\n')
    launch(4, **settings); follows(4)
says(binnacle(1, 'member', 'replace', 'far4'), 0, 'healthy standby')
expect(put(1, 'later')['header']['raft_term'] == term, 'there was an election')

stop(1, 2, 3); wipe(1, 2, 3)
for n in (1, 2, 3): must('etcdutl', 'snapshot', 'restore', 'saved.db', f'--data-dir=d{n}', *identity(n, (1, 2, 3)))
voters((1, 2, 3), program=ETCD); stale(4)
expect('recover' not in says(binnacle(4, 'doctor'), 1, 'does not list', 'add-standby'), 'the doctor advises a takeover')
stop(4); says(tool('binnacle', 'recover', '--data-dir=d4', '--lost=m1,m2,m3'), 1, 'has a quorum')
must('binnacle', 'set-aside', 'member', '--data-dir=d4'); launch(4, **add(4)); follows(4)
end(has(1, 'k') and not has(1, 'later'), 'the standby came back from each mishap')
P
