"""What the cases of this folder share: a scratch directory, members that count from 1, requests and tools."""
import atexit, base64, http.client, json, os, shutil, signal, socket, subprocess, sys, tempfile, time
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 22100))
D = tempfile.mkdtemp(); os.chdir(D); running = {}
@atexit.register
def clean():
    for each in running.values(): each.kill(); each.wait()
    shutil.rmtree(D)
def end(right, text): print(('right: ' if right else 'wrong: ') + text.replace(D + '/', '')); sys.exit(0 if right else 1)
def broken(text): print('cannot tell: ' + text); sys.exit(2)
def client(n): return f'http://127.0.0.1:{P + 2 * n - 2}'
def peer(n): return f'http://127.0.0.1:{P + 2 * n - 1}'
def named(*ns): return ','.join(f'm{n}={peer(n)}' for n in ns)
def start(n, *flags, cluster=(1, 2, 3), **env):
    running[n] = subprocess.Popen([BIN + '/etcd', f'--name=m{n}', f'--data-dir=d{n}', '--listen-client-urls=' + client(n),
        '--advertise-client-urls=' + client(n), '--listen-peer-urls=' + peer(n), '--initial-advertise-peer-urls=' + peer(n),
        '--initial-cluster=' + named(*cluster), *flags], stdout=open(f'log{n}', 'w'), stderr=subprocess.STDOUT, env={**os.environ, **env})
def stop(*ns):
    for n in ns: running[n].kill(); running[n].wait()
def exited(n): return running[n].poll() is not None
def wipe(*ns):
    for n in ns: shutil.rmtree(f'd{n}', ignore_errors=True)
def call(n, path, **body):
    try:
        conn = http.client.HTTPConnection(client(n)[7:], timeout=2); conn.request('POST', '/v3/' + path, json.dumps(body))
        answer = conn.getresponse()
        return json.load(answer) if answer.status == 200 else None
    except (OSError, http.client.HTTPException): return None
def page(n, path):
    try:
        conn = http.client.HTTPConnection(client(n)[7:], timeout=5); conn.request('GET', path)
        return conn.getresponse().read().decode()
    except (OSError, http.client.HTTPException): return ''
def b64(text): return base64.b64encode(text.encode()).decode()
def put(n, key='k'): return call(n, 'kv/put', key=b64(key), value=b64('v'))
def has(n, key): return 'kvs' in (call(n, 'kv/range', key=b64(key)) or {})
def members(n): return (call(n, 'cluster/member/list') or {}).get('members', [])
def until(condition, seconds):
    limit = time.time() + seconds
    while time.time() < limit:
        if condition(): return True
        time.sleep(0.2)
    return False
def serving(*ns):
    for n in ns: until(lambda: put(n), 60) or broken(f'm{n} does not serve: ' + said(n))
def write(n, seconds):
    limit = time.time() + seconds
    while time.time() < limit: put(n); time.sleep(0.02)
def tool(name, *args, seconds=90):
    done = subprocess.run([f'{BIN}/{name}', *args], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=seconds)
    return done.returncode, done.stdout
def must(name, *args):
    code, text = tool(name, *args)
    return text if code == 0 else broken(f'{name} {args[0]}: {text[-300:]}')
def said(n):
    lines = [json.loads(l) for l in open(f'log{n}') if l.startswith('{') and l.endswith('}\n') and '"level":"info"' not in l]
    return ' '.join(str(lines[-1].get(k, '')) for k in ('msg', 'error', 'reason')).strip()[:260] if lines else 'nothing logged'
