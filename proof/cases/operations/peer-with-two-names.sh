#!/bin/bash
# A peer with a wildcard certificate is admitted if any of the names of its address matches. A pod behind two headless
# services has two PTR records (openshift/hypershift#8479); hosts files often put the short name first
# (etcd-io/etcd#12562 uses one for this check). Needs python3, openssl, ip and unshare (own network, hosts file and name
# server).
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from case import *
run('ip', 'link', 'set', 'lo', 'up', check=True)
for name, text in (('hosts', ''), ('resolv.conf', 'nameserver 127.0.0.1\n')):
    open(name, 'w').write(text); run('mount', '--bind', name, '/etc/' + name, check=True)

names = []
dns = socket.socket(type=socket.SOCK_DGRAM); dns.bind(('127.0.0.1', 53))
def serve():
    while True:
        q, sender = dns.recvfrom(999); stop = q.index(0, 12) + 5; kind = q[stop - 3]
        data = [b''.join(bytes([len(l)]) + l.encode() for l in n.split('.')) + b'\0' for n in names] if kind == 12 else []
        if kind == 1: data = [bytes([127, 0, 0, 1])]
        records = b''.join(bytes([0xc0, 12, 0, kind, 0, 1, 0, 0, 0, 0, 0, len(d)]) + d for d in data)
        dns.sendto(q[:2] + bytes([0x81, 0x80, 0, 1, 0, len(data), 0, 0, 0, 0]) + q[12:stop] + records, sender)
threading.Thread(target=serve, daemon=True).start()
authority('ca'); issue('peer', ext='subjectAltName=DNS:*.peers.test')
start('--peer-cert-file=peer.crt', '--peer-key-file=peer.key', '--peer-trusted-ca-file=ca.crt', peer='https')
names[:] = ['n1.peers.test', 'n1.clients.test']
if not admitted('peer', P + 1): end(False, 'refused even with the matching name first: ' + logged('rejected'))
names[:] = ['n1.clients.test']
if admitted('peer', P + 1): end(False, 'admitted without a matching name')
refused = []
names[:] = ['n1.clients.test', 'n1.peers.test']
if not admitted('peer', P + 1): refused.append('the second PTR record')
names[:] = []; open('hosts', 'w').write('127.0.0.1 n1 n1.peers.test\n'); time.sleep(6)
if not admitted('peer', P + 1): refused.append('the second name in the hosts file')
end(not refused, f'refused where the match is {" or ".join(refused)}: ' + logged('rejected') if refused else 'any name of the address counts')
P
