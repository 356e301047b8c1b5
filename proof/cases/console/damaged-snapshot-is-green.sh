#!/bin/bash
# A snapshot whose checksum is wrong, which "etcdutl snapshot restore" refuses, must not open as healthy without a word.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
member(); put('/config/limit', 'amount=1000000')
subprocess.run([BIN + '/etcdctl', '--endpoints=' + URL, 'snapshot', 'save', 's.db'], capture_output=True, check=True)
damaged = open('s.db', 'rb').read().replace(b'amount=1000000', b'amount=9000000'); open('s.db', 'wb').write(damaged)
until(lambda: subprocess.run([BIN + '/etcdutl', 'snapshot', 'restore', 's.db', '--data-dir=r'], capture_output=True).returncode)
api = console('--snapshot=s.db'); api('usage'); time.sleep(2); page = api('cluster')
end(page['verdict'] != 'healthy', f'the verdict is {page["verdict"]}, and the key reads {api("key", key="/config/limit")["value"]["text"]}')
P
