#!/bin/bash
# One member of three is dead, and another's directory is moved to a new disk. etcd serves. A member that waits instead must
# say that this lasts, and print a command that ends it and that the image has: there is no shell and no "touch" in it.
# Needs python3. Uses six ports.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
import re, shlex

def url(port): return f'http://127.0.0.1:{P + port}'
def launch(n, directory):
    members.append(subprocess.Popen([BIN + '/etcd', f'--name=m{n}', '--data-dir=' + directory, '--listen-client-urls=' + url(2 * n),
        '--advertise-client-urls=' + url(2 * n), '--listen-peer-urls=' + url(2 * n + 1), '--initial-advertise-peer-urls=' + url(2 * n + 1),
        '--initial-cluster=' + ','.join(f'm{j}={url(2 * j + 1)}' for j in range(3))], stdout=open(f'log{n}', 'w'), stderr=subprocess.STDOUT))
def readiness(n):
    try:
        conn = http.client.HTTPConnection('127.0.0.1', P + 2 * n, timeout=3); conn.request('GET', '/readyz')
        return conn.getresponse().read().decode()
    except (OSError, http.client.HTTPException): return ''
def awaited(n, pattern):
    limit = time.time() + 90
    while not re.search(pattern, said := readiness(n)) and time.time() < limit: time.sleep(0.1)
    return said

for n in range(2): launch(n, f'd{n}')  # the third never runs
if any(awaited(n, '^ok') != 'ok\n' for n in range(2)): print('cannot tell: the cluster did not start'); sys.exit(2)
post('/v3/kv/put', {'key': 'YQ=='})
limit = time.time() + 5  # etcd has no such file
while not os.path.exists('d1/member/guard.json') and time.time() < limit: time.sleep(0.1)
members[1].terminate(); members[1].wait(); run('cp', '-a', 'd1', 'new disk', check=True); launch(1, 'new disk')
said = awaited(1, '^ok|a restart of')
if said == 'ok\n': end(True, 'the cluster serves')
'does not end by itself' in said and 'run: ' in said or end(False, 'it neither serves nor names a way out: ' + said)
line = said.split('run: ')[1].splitlines()[0]; command = shlex.split(line)
command[0] == 'binnacle' or end(False, f'it waits for "{line}", but the image has no {command[0]}')
done = run(BIN + '/binnacle', *command[1:], cwd='/')
done.returncode == 0 or end(False, f'"{line}" says ' + done.stdout)
kept = awaited(1, '^ok') == 'ok\n' and post('/v3/kv/range', {'key': 'YQ=='}, http.client.HTTPConnection('127.0.0.1', P + 2, timeout=30))[1].get('count')
end(kept == '1', f'after "{line.replace(D, "")}" it serves {kept or 0} of 1 keys')
P
