#!/bin/bash
# Authentication is enabled with etcdctl, and the peers have no TLS. Status must warn, and the commands that a new pod
# names must admit it.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from pods import *
import re

prod = Release('prod', 1, 1); prod.start(0); prod.expect(0)
def run(line): return sh(f'{BIN}/{line} --endpoints={prod.ip(0)}:{P} --command-timeout=20s --user=root:secret || true')
prod.call(0, 'auth/user/add', name='root', password='secret'); prod.call(0, 'auth/user/grant', user='root', role='root')
prod.call(0, 'auth/enable') or broken('no authentication')
prod.replicas = 2; prod.start(1)
named = until(lambda: re.findall("'(etcdctl [^']+)'", prod.http(1, P + 2, '/readyz')[1]), 60) or end(False, 'pod 1 says: ' + prod.said(1))
said = [run(line) for line in named]
until(lambda: prod.ready(1), 60) or end(False, f'pod 1 stays out after {said}')
status = json.loads(run('binnacle status -w json')); checks = [each['check'] for each in status['findings']]
end('joins' in checks and status['members'][0]['diskFreeBytes'] > 0, f'pod 1 votes, and status finds {checks}')
P
