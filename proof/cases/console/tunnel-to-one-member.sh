#!/bin/bash
# Through a tunnel to one member, the others' client URLs cannot be reached. That member commits, and is connected to both
# peers, so the console must not report that one voter of three serves. Needs nine ports.
# No counterpart in etcd. BIN: folder with Binnacle's programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *
peers = {f'm{n}': f'http://127.0.0.1:{P+3+n}' for n in range(3)}
logs = [start('etcd', '--name=' + name, '--data-dir=' + name, '--listen-client-urls=http://127.0.0.1:' + str(port),
    f'--advertise-client-urls=http://127.0.0.1:{P+8}', '--listen-peer-urls=' + peers[name], '--initial-advertise-peer-urls=' + peers[name],
    '--initial-cluster=' + ','.join(map('='.join, peers.items()))) for name, port in zip(peers, (P, P+6, P+7))]
until(lambda: all('serving client traffic' in log() for log in logs))
page = console('--endpoints=' + URL)('cluster'); status = page['status']
end(status['healthyVoters'] != 1 and status['tolerance'] != 0,
    f'of three healthy members, {status["healthyVoters"]} is said to serve, and {status["tolerance"]} may fail: {page["sentence"][:100]}')
P
