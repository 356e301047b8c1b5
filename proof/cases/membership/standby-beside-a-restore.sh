#!/bin/bash
# etcd is restored with its usual flags while a standby is catching up. The standby goes on running, or is frozen meanwhile
# and then reads old heartbeats. It must send nothing: etcd panics on a proposal from a member that it does not list.
# Nor may it acknowledge entries that a leader lacks whose disk was rolled back. A learner of etcd 3.7 fails.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

ETCD = real(37); line = Line(2)
for frozen in (False, True):
    line.rate = 0; voters((1,), *SHORT_LOG, program=ETCD); settings = add_behind(2, line); launch(2, **settings); follows(2)
    must('etcdctl', '--endpoints=' + client(1), 'snapshot', 'save', 'saved.db')
    stop(2); fill(1, 50); line.rate = 20_000; launch(2, **settings); receives(2)
    if frozen: running[2].send_signal(signal.SIGSTOP); write(1, 3)
    stop(1); wipe(1); must('etcdutl', 'snapshot', 'restore', 'saved.db', '--data-dir=d1', *identity(1, (1,)))
    voters((1,), program=ETCD); running[2].send_signal(signal.SIGCONT)
    tries = lambda: open('log2').read().count('failed to publish local member')
    before = tries()
    until(lambda: exited(1) or tries() >= before + 2, 60) or broken('the standby does not try to publish itself')
    expect(put(1), f'beside a standby, frozen: {frozen}, the restored etcd ends with: ' + said(1))
    stop(1, 2); wipe(1, 2)

line.rate = 0; voters((1,), program=ETCD); launch(2, **add(2)); follows(2)
stop(1); shutil.copytree('d1', 'copy'); voters((1,), program=ETCD); fill(1, 1000, 1); follows(2)
stop(1); wipe(1); os.rename('copy', 'd1'); launch(1, *identity(1, (1,)), program=ETCD)
until(lambda: exited(1) or put(1), 60); write(1, 3)
end(bool(put(1)), 'the etcd whose disk was rolled back ' + ('has exited' if exited(1) else 'runs'))
P
