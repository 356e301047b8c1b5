"""What the cases of console and recovery share: a scratch directory, a member, a console, and requests to both."""
import atexit, base64, json, os, shutil, signal, subprocess, sys, tempfile, time, urllib.error, urllib.parse, urllib.request
REAL = (os.environ.get('BINNACLE_ETCD37') or os.path.dirname(__file__) + '/../../interop/target/etcd37') + '/server'
if os.path.exists(REAL): os.environ.setdefault('ETCD', os.path.abspath(REAL))
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 23600))
D = tempfile.mkdtemp(); os.chdir(D); started = []; URL = f'http://127.0.0.1:{P}'
@atexit.register
def clean():
    for p in reversed(started): p.kill(); p.wait()
    shutil.rmtree(D)
def end(right, text): print(('right: ' if right else 'wrong: ') + text); sys.exit(0 if right else 1)
def until(test):
    for _ in range(600):
        if found := test(): return found
        time.sleep(0.1)
    print('could not be set up'); sys.exit(2)
def start(*line):
    log = f'log{len(started)}'
    started.append(subprocess.Popen([f'{BIN}/{line[0]}', *line[1:]], stdout=open(log, 'w'), stderr=subprocess.STDOUT))
    return lambda: open(log).read()
opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
def ask(url, body=None, **headers):
    request = urllib.request.Request(url, body and json.dumps(body).encode(), {'Content-Type': 'application/json', **headers})
    try: return json.load(opener.open(request, timeout=60))
    except urllib.error.HTTPError as refused: return json.load(refused)
def b64(text): return base64.b64encode(text.encode()).decode()
def put(key, value, **more): return int(ask(URL + '/v3/kv/put', {'key': b64(key), 'value': b64(value), **more})['header']['revision'])
def unfit(text): print('could not be set up: ' + text); sys.exit(2)
def get(key): return ''.join(base64.b64decode(one['value']).decode() for one in ask(URL + '/v3/kv/range', {'key': b64(key)}).get('kvs', []))
def lose_all():
    ask(URL + '/v3/kv/deleterange', {'key': b64('/'), 'range_end': b64('0')}); ask(URL + '/v3/kv/compaction', {'revision': put('other', 'x')})
def member(*flags):
    peer = f'http://127.0.0.1:{P+1}'
    log = start('etcd', '--data-dir=d', '--listen-client-urls=' + URL, '--advertise-client-urls=' + URL, '--listen-peer-urls=' + peer,
        '--initial-advertise-peer-urls=' + peer, '--initial-cluster=default=' + peer, *flags)
    until(lambda: 'serving client traffic' in log())
def console(*flags):
    log = start('binnacle', 'console', f'--listen=127.0.0.1:{P+2}', '--snapstore-temp-directory=' + D, *flags); site = f'http://127.0.0.1:{P+2}/api/'
    until(lambda: '#token=' in log() or started[-1].poll() is not None)
    if '#token=' not in log(): end(False, 'the console does not start: ' + log().splitlines()[0])
    token = log().split('#token=')[1].split()[0]; session = ask(site + 'session', {'token': token})['session']
    def api(route, body=None, **query):
        get = lambda: ask(site + route + '?' + urllib.parse.urlencode(query), body, Authorization='Bearer ' + session)
        return until(lambda: 'preparing' not in (answer := get()) and answer)
    api.url = lambda address: f'http://127.0.0.1:{P+2}{address}#token={token}'
    return api
