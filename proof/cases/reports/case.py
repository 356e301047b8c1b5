"""What the cases of this folder share: a scratch directory, members that count from 0, and requests."""
import atexit, base64, http.client, json, os, shutil, signal, socket, subprocess, sys, tempfile, threading, time
INTEROP = os.path.abspath(os.path.dirname(__file__) + '/../../interop')
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 21000))
D = tempfile.mkdtemp(); os.chdir(D); running = []
@atexit.register
def clean():
    for p in running: p.kill(); p.wait()
    shutil.rmtree(D)
def end(right, text): print(('right: ' if right else 'wrong: ') + text.replace(D, '')); sys.exit(0 if right else 1)
def broken(text): print('cannot tell: ' + text); sys.exit(2)
def b64(s): return base64.b64encode(s if isinstance(s, bytes) else s.encode()).decode()
def call(path, body=None, port=P, wait=30):
    try:
        c = http.client.HTTPConnection('127.0.0.1', port, timeout=wait)
        c.request('GET' if body is None else 'POST', path, body and json.dumps(body)); r = c.getresponse()
        return r.status, r.read().decode()
    except (OSError, http.client.HTTPException) as e: return 0, repr(e)
def start(*flags, i=0, of=1, before=(), program=BIN + '/etcd', **env):
    client, peers = f'http://127.0.0.1:{P+2*i}', [f'http://127.0.0.1:{P+2*j+1}' for j in range(of)]
    running.append(subprocess.Popen([*before, program, f'--name=m{i}', f'--data-dir=d{i}', '--listen-client-urls=' + client,
        '--advertise-client-urls=' + client, '--listen-peer-urls=' + peers[i], '--initial-advertise-peer-urls=' + peers[i],
        '--initial-cluster=' + ','.join(f'm{j}={u}' for j, u in enumerate(peers)), *flags],
        stdout=open(f'log{i}', 'w'), stderr=subprocess.STDOUT, env={**os.environ, **env}))
    return running[-1]
def serves(member, port=P):
    until = time.time() + 90
    while member.poll() is None and time.time() < until:
        if call('/health', port=port, wait=3)[0] == 200: return True
        time.sleep(0.2)
    return False
def post(path, i=0, wait=30, **body):
    code, text = call('/v3/' + path, body or {'all': 1}, P + 2*i, wait)
    return json.loads(text) if code == 200 else None
def put(key, value='v', i=0, wait=30): return post('kv/put', i, wait, key=b64(key), value=b64(value))
def status(i=0): return post('maintenance/status', i, 2) or {}
def leads(i): s = status(i); return 'leader' in s and s['leader'] == s['header']['member_id']
def until(condition, seconds): return any(condition() or time.sleep(0.1) for _ in range(seconds * 10))
def find_leader():
    found = []
    until(lambda: found.extend(filter(leads, range(3))) or found, 30) or broken('nobody leads')
    return found[0]
def delay(i, seconds): open('next', 'w').write(str(int(seconds * 1000000))); os.rename('next', f'delay{i}')
def try_put(key, value, port=P): return call('/v3/kv/put', {'key': b64(key), 'value': b64(value)}, port)
def run(program, *words, **env):
    r = subprocess.run([f'{BIN}/{program}', *words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        text=True, timeout=180, env={**os.environ, **env})
    return r.returncode, r.stdout.strip()
def fill(name, until=lambda: False, port=P):
    for n in range(1, 5000):
        if try_put(name(n), os.urandom(30000), port)[0] != 200 or until(): return n
        time.sleep(0.005)
    broken('the quota was never reached')
