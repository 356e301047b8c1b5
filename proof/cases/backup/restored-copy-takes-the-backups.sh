#!/bin/bash
# A restore drill: a second release gets the values of the first, and restore.latest. The chart then runs these commands, since it
# has one store for restores and backups (coreos/etcd-operator#1417 is such a drill). The first cluster still runs and is being
# backed up. That must go on, and its own next restore must bring back its own keys.
# BIN: folder with the programs. Needs python3, openssl, ip and unshare (own network, names and mock API server); no counterpart in etcd.
# Exit 0: right, 1: wrong, 2: could not be set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")")/../membership exec unshare -rnm python3 -B - <<'P'
from pods import *

def brctl(line): return subprocess.run(f'{BIN}/etcdbrctl {line} --store={D}/store', shell=True, capture_output=True, text=True, env=ENV)
def backup(of): return spawn(of.space + '-backup.log', 'etcdbrctl', 'snapshot', f'--endpoints=http://{of.host(0)}:{P}', '--delta-snapshot-period=1s', f'--store={D}/store')
def log(of): return open(of.space + '-backup.log').read()
def restore(to, id):
    done = brctl(f'restore --mark-compacted --latest --initial-advertise-peer-urls=http://{to.host(0)}:{P + 1} --wal-dir={to.data(0)}/member/wal'
        f' --name=etcd-0 --data-dir={to.data(0)} --once={id} --only-on=etcd-0')
    if done.returncode: end(to is not prod, f'the restore of {to.space} is refused: ' + done.stderr[-200:])
    to.start(0, BINNACLE_RESTORE_ID=id); to.expect(0)
prod, drill = Release('prod', 1, 1), Release('drill', 2, 1)
prod.start(0); prod.expect(0); prod.write('first'); writers = [backup(prod)]
until(lambda: 'verified' in log(prod), 60) or broken('no backup')
restore(drill, 'drill'); drill.write('of-the-drill'); writers.append(backup(drill))
until(lambda: prod.put(0, 'load') and ('verified' in log(drill) or 'level=error' in log(drill) or writers[1].poll() is not None), 90)
revision = prod.write('later')
until(lambda: f'-{revision:08}-' in log(prod) or 'is not the one' in log(prod), 20)
status = brctl('status')
if 'beside it is timeline 2' not in status.stdout: end(False, 'status does not show the drill')
for each in writers: each.terminate(); each.wait()
drill.stop(0); prod.stop(0); restore(prod, 'for-real')
if prod.has(0, 'later') and not prod.has(0, 'of-the-drill'): end(True, 'the first cluster keeps its backups')
end(False, f"the first cluster's backup is {'refused' if 'is not the one' in log(prod) else 'behind'}; its restore lacks its later writes"
    + (" and has the drill's" if prod.has(0, 'of-the-drill') else ''))
P
