#!/bin/bash
# With --listen-client-http-urls, which etcd advises and Talos sets, `binnacle doctor` must still print a cure that can be run. The
# revision is in every answer of the API. No counterpart in etcd. Uses three ports.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

member = start('--quota-backend-bytes=16000000', f'--listen-client-http-urls=http://127.0.0.1:{P+2}')
serves(member, P + 2) or broken('the member did not start')
fill(lambda n: f'/jobs/{n % 5}', port=P + 2)
code, out = run('binnacle', 'doctor', f'--endpoints=127.0.0.1:{P}', '--dial-timeout=30s')
cures = [line.strip() for line in out.splitlines() if 'etcdctl compaction' in line] or broken(out)
end(cures[0].split()[-1].isdigit(), 'the cure is: ' + cures[0])
P
