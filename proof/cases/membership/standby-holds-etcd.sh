#!/bin/bash
# etcd keeps a read open while it sends its database. A standby that cannot store it does not ask again at once. For one
# that is slow or frozen, status names the command that frees the leader. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

voters((1,), *SHORT_LOG, program=real(37)); line = Line(2)
settings = add_behind(2, line); launch(2, **settings); follows(2); stop(2); fill(1, 150)

line.rate = 2_000_000; launch(2, **settings); receives(2)
subprocess.run(['prlimit', f'--pid={running[2].pid}', '--fsize=10000000'], check=True)
expect(until(lambda: own(2).get('transferFailure'), 60), 'the standby does not say that it cannot store the database')
write(1, 5); says(binnacle(1, 'status'), 0, "could not store the leader's database")
expect(transfers(2) == 1, f'the leader has sent its database {transfers(2)} times')

stop(2); line.rate = 50_000; launch(2, **settings); receives(2)
says(binnacle(1, 'status'), 2, 'a defragmentation would stop it', 'binnacle member remove-standby far2')
running[2].send_signal(signal.SIGSTOP)
says(binnacle(1, 'status'), 2, 'which does not answer', 'binnacle member remove-standby far2')
says(binnacle(1, 'member', 'remove-standby', 'far2'), 0)
says(tool('etcdctl', '--endpoints=' + client(1), '--command-timeout=30s', 'defrag'), 0)

stop(2); wipe(2); launch(2, **add_behind(2, line)); receives(2)
nameless = '%x' % int(next(m['ID'] for m in members(1) if 'isLearner' in m))
says(binnacle(1, 'status'), 2, 'still receives', 'binnacle member remove-standby ' + nameless)
says(binnacle(1, 'member', 'remove-standby', nameless), 0)
end(bool(put(1)), 'the standby rests after a failure, and its removal frees the leader')
P
