#!/bin/bash
# A password was once deleted and set anew. Now it is deleted by accident, and the backup has not seen that yet: up to 20 s with the service,
# an hour with the timer. The manual's first advice is --before-deletion. It must bring back the last value, and not the revoked one.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
put('/config/db', 'revoked'); back_up()
delete('/config/db'); put('/config/db', 'current'); back_up()
delete('/config/db')
done = backups('put-back', '--etcd-key=/config/db', '--before-deletion', '--yes')
end(done.returncode == 0 and get('/config/db') == 'current', f'exit {done.returncode}, and the key is "{get("/config/db")}"')
P
