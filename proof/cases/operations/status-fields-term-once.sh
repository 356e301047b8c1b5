#!/bin/bash
# "endpoint status -w fields" prints RaftTerm once, since etcd 3.7.2 (pull 22208), so "grep RaftTerm" gives one number.
# Needs python3.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

start()
done = run(BIN + '/etcdctl', f'--endpoints=http://127.0.0.1:{P}', '--command-timeout=30s', 'endpoint', 'status', '-w', 'fields')
count = done.stdout.count('"RaftTerm"')
end(count == 1, f'lines with RaftTerm: {count}')
P
