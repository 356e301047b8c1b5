"""What the cases of this folder share: a scratch directory, members with a memory limit, and clients for JSON and gRPC."""
import atexit, base64, http.client, json, os, re, shutil, signal, socket, struct, subprocess, sys, tempfile, threading, time
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 23400))
D = tempfile.mkdtemp(); os.chdir(D); running = {}
@atexit.register
def clean():
    for each in running.values(): each.kill(); each.wait()
    shutil.rmtree(D)
signal.signal(signal.SIGTERM, lambda *any: sys.exit(2))
def end(right, text): print(('right: ' if right else 'wrong: ') + text); sys.exit(0 if right else 1)
def broken(text): print('cannot tell: ' + text); sys.exit(2)
def b64(text): return base64.b64encode(text.encode()).decode()
def peer(n): return f'http://127.0.0.1:{P + 2 * n + 1}'
def start(n, *flags, of=1, mib=512, java='-XX:TieredStopAtLevel=1'):
    client = f'http://127.0.0.1:{P + 2 * n}'
    running[n] = subprocess.Popen([BIN + '/etcd', f'--name=m{n}', f'--data-dir=d{n}', '--listen-client-urls=' + client,
        '--advertise-client-urls=' + client, '--listen-peer-urls=' + peer(n), '--initial-advertise-peer-urls=' + peer(n),
        '--initial-cluster=' + ','.join(f'm{j}={peer(j)}' for j in range(of)), *flags], stdout=open(f'log{n}', 'a'), stderr=subprocess.STDOUT,
        env={**os.environ, 'BINNACLE_JAVA_OPTS': f'-XX:MaxRAM={mib}m {java}', 'BINNACLE_AOT': 'off'})
def call(n, path, body=None, wait=30):
    """The answer as JSON, or None."""
    try:
        conn = http.client.HTTPConnection('127.0.0.1', P + 2 * n, timeout=wait)
        conn.request('GET' if body is None else 'POST', path, None if body is None else json.dumps(body))
        answer = conn.getresponse()
        return json.loads(answer.read()) if answer.status == 200 else None
    except (OSError, http.client.HTTPException): return None
def until(what, done, seconds=240):
    limit = time.time() + seconds
    while time.time() < limit:
        answer = done()
        if answer is not None and answer is not False: return answer
        time.sleep(0.5)
    broken(what)
def put(n, key, value): return call(n, '/v3/kv/put', {'key': b64(key), 'value': b64(value)})
def peak_mib(): return int(re.search(r'VmHWM:\s+(\d+)', open(f'/proc/{running[0].pid}/status').read())[1]) >> 10

def field(number, data):
    head, left = bytes([number << 3 | 2]), len(data)
    while left > 127: head += bytes([left & 127 | 128]); left >>= 7
    return head + bytes([left]) + data
class Grpc:
    """One HTTP/2 connection. The server may send `window` bytes, and then as much as grant() allows."""
    def __init__(self, window):
        self.socket = socket.create_connection(('127.0.0.1', P)); self.input = self.socket.makefile('rb'); self.lock = threading.Lock()
        self.socket.sendall(b'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n'); self.frame(4, 0, 0, struct.pack('>HI', 4, window)); self.grant(0, 1 << 30)
    def frame(self, kind, flags, stream, data):
        with self.lock: self.socket.sendall(len(data).to_bytes(3, 'big') + struct.pack('>BBI', kind, flags, stream) + data)
    def grant(self, stream, more): self.frame(8, 0, stream, struct.pack('>I', more))
    def call(self, stream, method, message, last):
        heads = {':method': 'POST', ':scheme': 'http', ':path': '/etcdserverpb.' + method, ':authority': 'x', 'content-type': 'application/grpc', 'te': 'trailers'}
        self.frame(1, 4, stream, b''.join(bytes([0, len(k)]) + k.encode() + bytes([len(v)]) + v.encode() for k, v in heads.items()))
        self.frame(0, int(last), stream, b'\0' + struct.pack('>I', len(message)) + message)
    def data(self):
        """Yields the stream and the content of each DATA frame, until the connection ends."""
        try:
            while len(head := self.input.read(9)) == 9:
                kind, flags, stream = struct.unpack('>BBI', head[3:]); body = self.input.read(int.from_bytes(head[:3], 'big'))
                if kind in (4, 6) and not flags & 1: self.frame(kind, 1, 0, body if kind == 6 else b'')
                if kind == 0 and body: yield stream, body
        except OSError: pass
