#!/bin/bash
# A CA appended to --trusted-ca-file counts without a restart, as a renewed certificate does, so that a CA can be
# rotated in place (etcd-io/etcd#11555, pull 21074 of 2026, closed unmerged). Fails on etcd 3.7.3 too; its roadmap has
# it in the backlog. Needs python3 and openssl.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

authority('ca'); authority('next'); issue('own'); issue('newcomer', 'next'); shutil.copy('ca.crt', 'bundle')
start('--cert-file=own.crt', '--key-file=own.key', '--trusted-ca-file=bundle', client='https')
if not admitted('own') or admitted('newcomer'): end(False, 'the first bundle is not obeyed')
open('bundle', 'a').write(open('next.crt').read())
for _ in range(15):
    if admitted('newcomer'): end(admitted('own'), 'both authorities count')
    time.sleep(1)
end(False, '15 s after the new CA was appended its client is still refused: ' + logged('rejected'))
P
