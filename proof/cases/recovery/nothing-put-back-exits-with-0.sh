#!/bin/bash
# A key is deleted, and its application writes a default in its place. A script puts that very key back, as the manual shows.
# Leaving the default is a fair choice, but then the script must learn of it: both commands must fail.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
at = put('/config/db', 'tuned'); back_up()
delete('/config/db'); put('/config/db', 'default'); back_up()
runs = [backups('put-back', '--etcd-key=/config/db', '--before-deletion', '--yes'),
    run('binnacle', 'put-back', '--etcd-key=/config/db', f'--deletion={at + 1}', '--yes')]
end(all(done.returncode == 1 and 'left out 1 key' in done.stderr for done in runs) and get('/config/db') == 'default',
    f'exit codes {[done.returncode for done in runs]}, and the key is "{get("/config/db")}"')
P
