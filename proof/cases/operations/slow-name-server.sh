#!/bin/bash
# A restarted member rejoins although the name server takes 1.5 s for each answer, as an overloaded cluster DNS does.
# Three members, peer URLs and certificates by name (etcd-io/etcd#15929 and #7798 are about peers' names). etcd needs a
# few seconds; 60 are allowed. Needs python3, openssl, ip and unshare (own network and name server). Uses six ports.
exec unshare -rnm python3 - <<'P'
import atexit, base64, http.client, json, os, shutil, socket, ssl, subprocess, sys, tempfile, threading, time
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 23540))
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
def post(path, body, conn=None, **headers):
    conn = conn or http.client.HTTPConnection('127.0.0.1', P, timeout=30)
    conn.request('POST', path, json.dumps(body), headers)
    answer = conn.getresponse()
    return answer.status, json.loads(answer.read())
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
