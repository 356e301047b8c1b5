#!/bin/bash
# kubespray and many timer scripts give each snapshot a folder of its own, such as etcd-DATE/snapshot.db. With an older file beside those
# folders, put-back must take the newest snapshot, not write the older values without a word.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from snapshots import *
member()
put('/config/a', 'old'); save('backups/before-upgrade.db')
put('/config/a', 'new'); save('backups/etcd-2026-12-02_02:00:00/snapshot.db'); lose_all()
code, out = put_back('backups')
end(get('/config/a') == 'new', f'exit {code}, and the key is "{get("/config/a")}": {out}')
P
