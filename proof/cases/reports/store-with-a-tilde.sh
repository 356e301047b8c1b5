#!/bin/bash
# No shell expands the tilde in --store=~/backups, and no unit file does. It must mean the home folder or be refused. A folder named "~"
# hides the backup, and invites `rm -r ~`. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

serves(start()) or broken('the member did not start')
os.mkdir('home'); os.mkdir('work'); os.chdir('work')
for store in ['~/backups']:
    code, out = run('etcdbrctl', 'snapshot', '--once', f'--endpoints=http://127.0.0.1:{P}', '--store=' + store, HOME=D + '/home')
    if os.listdir('.'): end(False, f'--store={store} exits with {code}, and the backup is in the new folder ./{os.listdir(".")[0]}')
end(True, 'no stray folder was made')
P
