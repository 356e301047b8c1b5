#!/bin/bash
# A peer with a wildcard certificate is admitted if any of the names of its address matches. A pod behind two headless
# services has two PTR records (openshift/hypershift#8479); hosts files often put the short name first
# (etcd-io/etcd#12562 uses one for this check). Needs python3, openssl, ip and unshare (own network, hosts file and name
# server).
exec unshare -rnm python3 - <<'P'
import atexit, base64, http.client, json, os, shutil, socket, ssl, subprocess, sys, tempfile, threading, time
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 23410))
D = tempfile.mkdtemp(); os.chdir(D); members = []
@atexit.register
def clean():
    for m in members: m.kill(); m.wait()
    shutil.rmtree(D)
def end(right, text): print(('right: ' if right else 'wrong: ') + text); sys.exit(0 if right else 1)
def run(*a, **k): return subprocess.run(a, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120, **k)
def start(*flags, client='http', peer='http', before=()):
    c, p = f'{client}://127.0.0.1:{P}', f'{peer}://127.0.0.1:{P+1}'
    m = subprocess.Popen([*before, BIN + '/etcd', '--data-dir=d', '--listen-client-urls=' + c, '--advertise-client-urls=' + c,
        '--listen-peer-urls=' + p, '--initial-advertise-peer-urls=' + p, '--initial-cluster=default=' + p, *flags],
        stdout=open('log', 'w'), stderr=subprocess.STDOUT)
    members.append(m)
    for _ in range(1200):
        if 'serving client traffic' in open('log').read() or m.poll() is not None: break
        time.sleep(0.1)
    return m
def logged(word):
    lines = [json.loads(l) for l in open('log') if l.startswith('{') and word in l]
    return (lines[-1].get('error') or lines[-1]['msg']).replace(D, '') if lines else 'nothing logged'
EC = 'ec -pkeyopt ec_paramgen_curve:P-256'
def openssl(line): run('openssl', *line.split(), check=True)
def authority(n, name=None): openssl(f'req -x509 -newkey {EC} -nodes -days 2 -subj /CN={name or n} -keyout {n}.key -out {n}.crt')
def issue(n, ca='ca', ext='subjectAltName=IP:127.0.0.1', key=EC, days=1):
    open('ext', 'w').write(ext + '\n')
    openssl(f'req -new -newkey {key} -nodes -subj /CN={n} -keyout {n}.key -out csr')
    openssl(f'x509 -req -in csr -CA {ca}.crt -CAkey {ca}.key -CAcreateserial -days {days} -extfile ext -out {n}.crt')
def admitted(n, port=P, ca='ca'):
    tls = ssl.create_default_context(cafile=ca + '.crt'); tls.load_cert_chain(n + '.crt', n + '.key')
    tls.check_hostname = False; tls.verify_flags &= ~ssl.VERIFY_X509_STRICT
    try:
        conn = http.client.HTTPSConnection('127.0.0.1', port, timeout=30, context=tls); conn.request('GET', '/version')
        return conn.getresponse().status == 200
    except (OSError, http.client.HTTPException): return False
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
