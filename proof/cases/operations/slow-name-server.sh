#!/bin/bash
# A restarted member rejoins although the name server takes 1.5 s for each answer, as an overloaded cluster DNS does.
# Three members, peer URLs and certificates by name (etcd-io/etcd#15929 and #7798 are about peers' names). etcd needs a
# few seconds; 60 are allowed. Needs python3, openssl, ip and unshare (own network and name server). Uses six ports.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from case import *
run('ip', 'link', 'set', 'lo', 'up', check=True)
for name, text in (('hosts', ''), ('resolv.conf', 'nameserver 127.0.0.1\n')):
    open(name, 'w').write(text); run('mount', '--bind', name, '/etc/' + name, check=True)

delay = 0
dns = socket.socket(type=socket.SOCK_DGRAM); dns.bind(('127.0.0.1', 53))
def serve():
    while True:
        q, sender = dns.recvfrom(999); stop = q.index(0, 12) + 5; known = q[stop - 3] == 1 and b'\4test\0' in q
        record = bytes([0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 5, 0, 4, 127, 0, 0, 1]) if known else b''
        threading.Timer(delay, dns.sendto, (q[:2] + bytes([0x81, 0x80, 0, 1, 0, known, 0, 0, 0, 0]) + q[12:stop] + record, sender)).start()
threading.Thread(target=serve, daemon=True).start()
open('hosts', 'w').write('127.0.0.1 localhost\n'); authority('ca')
for i in range(3): issue(f'n{i}', ext=f'subjectAltName=DNS:n{i}.test')
url = lambda i: f'https://n{i}.test:{P+3+i}'
def launch(i):
    members.append(subprocess.Popen([BIN + '/etcd', f'--name=n{i}', f'--data-dir=d{i}', f'--listen-client-urls=http://127.0.0.1:{P+i}',
        f'--advertise-client-urls=http://127.0.0.1:{P+i}', f'--listen-peer-urls=https://127.0.0.1:{P+3+i}', '--initial-advertise-peer-urls=' + url(i),
        '--initial-cluster=' + ','.join(f'n{j}={url(j)}' for j in range(3)), f'--peer-cert-file=n{i}.crt', f'--peer-key-file=n{i}.key',
        '--peer-trusted-ca-file=ca.crt'], stdout=open(f'log{i}' if i else 'log', 'w'), stderr=subprocess.STDOUT,
        env={k: v for k, v in os.environ.items() if not k.lower().endswith('_proxy')}))
def writes(seconds):
    begun = time.time()
    while time.time() < begun + seconds:
        try:
            if post('/v3/kv/put', {'key': 'YQ=='}, http.client.HTTPConnection('127.0.0.1', P, timeout=3))[0] == 200: return f'{time.time() - begun:.0f} s'
        except (OSError, http.client.HTTPException): pass
        time.sleep(0.3)
for i in (2, 1, 0): launch(i)
if not writes(180): end(False, 'no cluster even with prompt answers')
members[-1].terminate(); members[-1].wait(); delay = 1.5; launch(0)
took = writes(60)
if took: end(True, 'back after ' + took)
why = logged('i/o timeout'); delay = 0
end(False, f'not back after 60 s ({why}); with prompt answers again it is back after {writes(60)}')
P
