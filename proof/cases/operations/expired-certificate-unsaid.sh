#!/bin/bash
# A member whose own certificate has expired says so at the start, naming the file. Otherwise its log shows only the
# clients' "bad certificate" alerts (etcd-io/etcd#14324, #15740). Fails on etcd 3.7.3 too. Needs python3 and openssl 3.0
# (for -days -1).
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

authority('ca'); issue('stale', days=-1)
start('--cert-file=stale.crt', '--key-file=stale.key', client='https'); time.sleep(2)
said = [l for l in open('log') if 'expir' in l.lower() and 'stale.crt' in l and '"level":"info"' not in l]
end(said, 'the expiry is logged' if said else 'the member serves with an expired certificate and logs no warning')
P
