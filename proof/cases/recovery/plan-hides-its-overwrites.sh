#!/bin/bash
# A plan lists 1,000 keys. Adding a key harms nothing, but overwriting one does, so a dry run must name the keys that it would
# overwrite, wherever they sort.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
keys = [{'key': f'/app/a/{n:04}', 'value': 'x'} for n in range(1200)] + [{'key': '/app/z/database', 'value': 'old host'}]
json.dump(keys, open('keys.json', 'w')); put('/app/z/database', 'new host')
done = run('binnacle', 'import', 'keys.json', '--dry-run')
if '1 to overwrite' not in done.stdout: unfit(done.stderr)
end('/app/z/database' in done.stdout, 'the plan begins: ' + ' / '.join(done.stdout.splitlines()[:3]))
P
