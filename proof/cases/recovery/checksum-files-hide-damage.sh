#!/bin/bash
# console.md says that a damaged snapshot is named. Cron jobs put a .sha256 file beside each snapshot, and OpenShift a tar.gz. When the
# newest snapshot is damaged and put-back falls back on an older one, it must name the damaged file, not those others.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from snapshots import *
member()
import hashlib
put('/config/a', 'old'); save('old.db'); put('/config/a', 'newest value'); save('b/etcd-04.db'); lose_all()
for day in '123': shutil.copy2('old.db', f'b/etcd-0{day}.db')
for name in os.listdir('b'): open(f'b/{name}.sha256', 'w').write(hashlib.sha256(open('b/' + name, 'rb').read()).hexdigest() + f'  {name}\n')
whole = open('b/etcd-04.db', 'rb').read(); open('b/etcd-04.db', 'wb').write(whole.replace(b'newest value', b'newest valuf'))
code, out = put_back('b', '--prefix=/config/', '--dry-run')
end('etcd-04.db' in out.replace('etcd-04.db.sha256', ''), 'etcd-04.db is not named: ' * ('etcd-04.db ' not in out) + out)
P
