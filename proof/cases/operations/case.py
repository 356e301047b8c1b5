"""What the cases of this folder share: a scratch directory, a member, requests and certificates."""
import atexit, base64, http.client, json, os, shutil, socket, ssl, subprocess, sys, tempfile, threading, time
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 23400))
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
