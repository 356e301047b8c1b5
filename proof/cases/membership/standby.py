"""What the cases of standbys and audit logs share, on top of case.py."""
import contextlib, shlex, threading
from case import *
def real(release):
    built = os.path.dirname(__file__) + f'/../../interop/target/etcd{release}'
    program = os.environ.get(f'BINNACLE_ETCD{release}', built) + '/server'
    if not os.path.exists(program): print(f'skipped: no {program}'); sys.exit(77)
    return program
def launch(n, *flags, program=BIN + '/etcd', **env):
    running[n] = subprocess.Popen([program, f'--data-dir=d{n}', '--listen-client-urls=' + client(n),
        '--advertise-client-urls=' + client(n), '--listen-peer-urls=' + peer(n), *flags],
        stdout=open(f'log{n}', 'w'), stderr=subprocess.STDOUT, env={**os.environ, **env})
def identity(n, ns): return f'--name=m{n}', '--initial-advertise-peer-urls=' + peer(n), '--initial-cluster=' + named(*ns)
def voters(ns, *flags, **options):
    for n in ns: launch(n, *identity(n, ns), *flags, **options)
    serving(*ns)
def binnacle(n, *args): return tool('binnacle', *args, '--endpoints=' + client(n))
def expect(right, text): right or end(False, ' '.join(str(text).split())[-900:])
def says(result, code, *parts):
    print(result[1], flush=True)
    expect(result[0] == code and all(part in result[1] for part in parts), f'{result} lacks exit code {code} or {parts}')
    return result[1]
def variables(text): return dict(word.split('=', 1) for word in shlex.split(text, comments=True))
def add(n, *flags):
    def tried():
        results.append(binnacle(1, 'member', 'add-standby', f'far{n}', '--peer-urls=' + peer(n), *flags))
        return 'unhealthy cluster' not in results[-1][1]
    results = []; until(tried, 30)
    return variables(says(results[-1], 0))
def add_behind(n, line): return add(n, '--peer-urls=' + line.url)
class Line:
    """The way to a member's peer port. It passes `rate` bytes a second on each connection; 0 is no limit."""
    def __init__(self, n, port=P + 8):
        self.url, self.target, self.rate = f'http://127.0.0.1:{port}', ('127.0.0.1', P + 2 * n - 1), 0
        threading.Thread(target=self.accept, args=[socket.create_server(('127.0.0.1', port))], daemon=True).start()
    def accept(self, server):
        while True:
            near = server.accept()[0]
            try: far = socket.create_connection(self.target)
            except OSError: near.close(); continue
            for ends in ((near, far), (far, near)): threading.Thread(target=self.copy, args=ends, daemon=True).start()
    def copy(self, source, sink):
        with contextlib.suppress(OSError):
            while data := source.recv(32768): sink.sendall(data); self.rate and time.sleep(len(data) / self.rate)
        for each in (source, sink):
            with contextlib.suppress(OSError): each.shutdown(socket.SHUT_RDWR)
SHORT_LOG = '--snapshot-count=20', '--snapshot-catchup-entries=5'
def fill(n, keys, size=150_000):
    for key in range(keys): expect(call(n, 'kv/put', key=b64(f'key{key}'), value=b64('x' * size)), f'm{n} refuses a write: ' + said(n))
def transfers(n): return open(f'log{n}').read().count('"receiving database snapshot"')
def receives(n): until(lambda: transfers(n), 90) or broken('the standby needs no database')
def own(n): return json.loads(text) if (text := page(n, '/standby')).startswith('{') else {}
def follows(n):
    since = time.time()
    expect(until(lambda: (time.time() - since) * 1000 > own(n).get('lagMillis', 1e9), 90), f'far{n} does not follow: ' + said(n))
def stale(n): expect(until(lambda: own(n).get('lagMillis', 0) > 10000, 40), f'far{n} claims to be current')
def metric(n, name): return sum(float(l.split()[-1]) for l in page(n, '/metrics').splitlines() if l.startswith(name + ' '))
def listed(n): return next((m for m in members(1) if m['peerURLs'] == [peer(n)]), {})
def takeover(text): return shlex.split(next(l for l in text.splitlines() if l.startswith('    binnacle recover')))
def records(file): return [json.loads(l) for l in open(file) if l.endswith('\n')] if os.path.exists(file) else []
