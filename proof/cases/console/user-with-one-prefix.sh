#!/bin/bash
# A user who may read one prefix, as those of Patroni, APISIX and Vault are set up, can read it with etcdctl.
# So binnacle get and the console must show it too.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
member(); put('/service/pg/config', '{"ttl":30}')
def run(*line): return subprocess.run([f'{BIN}/{line[0]}', *line[1:], '--endpoints=' + URL], capture_output=True, text=True, timeout=60)
for line in ('user add root:r', 'user grant-role root root', 'user add pg:p', 'role add pg', 'user grant-role pg pg',
             'role grant-permission pg --prefix readwrite /service/', 'auth enable'): run('etcdctl', *line.split())
until(lambda: 'ttl' in run('etcdctl', 'get', '/service/pg/config', '--user=pg:p').stdout)
got = run('binnacle', 'get', '/service/pg/config', '--user=pg:p')
tree = console('--endpoints=' + URL, '--user=pg:p')('tree', prefix='/service/')
end('ttl' in got.stdout and bool(tree.get('children')), f'get: {(got.stdout + got.stderr).strip()}; the tree: {tree.get("error", "shown")}')
P
