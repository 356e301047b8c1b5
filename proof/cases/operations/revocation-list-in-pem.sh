#!/bin/bash
# A revocation list in PEM, which is what "openssl ca -gencrl" writes, is either obeyed or refused at the start. It must not give a
# member that starts and then turns every client away. Fails on etcd 3.7.3 too, in the same way.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

authority('ca'); issue('own'); issue('revoked'); open('index', 'w').close(); open('number', 'w').write('01\n')
open('conf', 'w').write('[ca]\ndefault_ca=x\n[x]\ndatabase=index\ncrlnumber=number\ndefault_md=sha256\ndefault_crl_days=1\n')
for job in ('-revoke revoked.crt', '-gencrl -out list.pem'): openssl('ca -config conf -cert ca.crt -keyfile ca.key ' + job)
member = start('--cert-file=own.crt', '--key-file=own.key', '--trusted-ca-file=ca.crt', '--client-crl-file=list.pem', client='https')
if member.poll() is not None: end('list.pem' in logged('fatal'), 'no start: ' + logged('fatal'))
if admitted('revoked'): end(False, 'a revoked certificate is admitted')
if admitted('own'): end(True, 'the list is obeyed')
time.sleep(1); end(False, 'the member starts and refuses a good certificate: ' + logged('rejected'))
P
