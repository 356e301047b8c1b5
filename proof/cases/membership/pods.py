"""The pods of a StatefulSet as processes. Import it under `unshare -rnm`: it mounts its own names and service account."""
import atexit, base64, glob, http.client, http.server, json, os, shutil, ssl, subprocess, sys, tempfile, threading, time
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 24100))
D = tempfile.mkdtemp(); os.chdir(D); started = []
ENV = {k: v for k, v in os.environ.items() if not k.lower().endswith('_proxy')}
@atexit.register
def clean():
    for each in started: each.kill(); each.wait()
    subprocess.run('umount -q */', shell=True, stderr=subprocess.DEVNULL); shutil.rmtree(D, ignore_errors=True)
def end(right, text): print(('right: ' if right else 'wrong: ') + text.replace(D + '/', '')); sys.exit(0 if right else 1)
def broken(text): print('cannot tell: ' + text); sys.exit(2)
def sh(line):
    done = subprocess.run(line, shell=True, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, env=ENV)
    return done.stdout if done.returncode == 0 else broken(done.stdout[-300:])
def spawn(log, *args, **env):
    started.append(subprocess.Popen([f'{BIN}/{args[0]}', *args[1:]], stdout=open(log, 'a'), stderr=subprocess.STDOUT, env={**ENV, **env}))
    return started[-1]
def until(condition, seconds):
    limit = time.time() + seconds
    while time.time() < limit:
        if found := condition(): return found
        time.sleep(0.2)
def b64(text): return base64.b64encode(text.encode()).decode()
ACCOUNT = '/var/run/secrets/kubernetes.io/serviceaccount'
sh(f'''set -e; ip link set lo up; mount -t tmpfs none /var/run; mkdir -p {ACCOUNT}; echo t >{ACCOUNT}/token; echo n >{ACCOUNT}/namespace
  echo 127.0.0.1 localhost >hosts; mount --bind hosts /etc/hosts; echo nameserver 127.0.0.1 >dns; mount --bind dns /etc/resolv.conf
  openssl req -x509 -newkey rsa:2048 -nodes -days 2 -subj /CN=mock -keyout key -out {ACCOUNT}/ca.crt \\
    -addext subjectAltName=IP:127.0.1.100,IP:127.0.2.100,DNS:*.etcd-headless.prod.svc''')

class Release:
    """The chart's pods as processes on 127.0.NET.x, and a mock API server that tells them `replicas`."""
    def __init__(self, space, net, replicas, claims=True):
        self.space, self.net, self.replicas, self.pods = space, net, replicas, {}
        with open('hosts', 'a') as hosts: hosts.writelines(f'{self.ip(n)} {self.host(n)}\n' for n in range(5))
        class Api(http.server.BaseHTTPRequestHandler):
            def log_message(*_): pass
            def do_GET(call):
                pods = sum(each.poll() is None for each in list(self.pods.values()))
                spec = {'replicas': self.replicas, 'volumeClaimTemplates': [{}] if claims else []}
                body = json.dumps({'spec': spec, 'status': {'replicas': pods}}).encode()
                call.send_response(200); call.send_header('Content-Length', len(body)); call.end_headers(); call.wfile.write(body)
        api = http.server.ThreadingHTTPServer((self.ip(99), P + 3), Api); api.handle_error = lambda *_: None
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER); tls.load_cert_chain(ACCOUNT + '/ca.crt', 'key')
        api.socket = tls.wrap_socket(api.socket, server_side=True, do_handshake_on_connect=False)
        threading.Thread(target=api.serve_forever, daemon=True).start()
    def ip(self, n): return f'127.0.{self.net}.{n + 1}'
    def host(self, n): return f'etcd-{n}.etcd-headless.{self.space}.svc'
    def data(self, n): return f'{D}/{self.space}{n}/data'
    def start(self, *ns, peer='http', **env):
        for n in ns:
            self.pods[n] = spawn(f'{self.space}{n}.log', 'etcd', BINNACLE_STATEFULSET='etcd', ETCD_NAME=f'etcd-{n}', ETCD_DATA_DIR=self.data(n),
                KUBERNETES_SERVICE_HOST=self.ip(99), KUBERNETES_SERVICE_PORT=str(P + 3), ETCD_LISTEN_METRICS_URLS=f'http://{self.ip(n)}:{P + 2}',
                ETCD_LISTEN_CLIENT_URLS=f'http://{self.ip(n)}:{P}', ETCD_ADVERTISE_CLIENT_URLS=f'http://{self.host(n)}:{P}',
                ETCD_LISTEN_PEER_URLS=f'{peer}://{self.ip(n)}:{P + 1}', ETCD_INITIAL_ADVERTISE_PEER_URLS=f'{peer}://{self.host(n)}:{P + 1}', **env)
    def stop(self, *ns):
        for n in ns: self.pods[n].terminate()
        for n in ns: self.pods[n].wait(70)
    def delete(self, *ns):
        self.stop(*ns)
        for n in ns: shutil.rmtree(self.data(n))
    def lead(self, n):
        def leads():
            status = self.call(n, 'maintenance/status'); own = status.get('header', {}).get('member_id')
            if own and status.get('leader') == own: return True
            for other in self.pods: self.call(other, 'maintenance/transfer-leadership', targetID=own)
        until(leads, 30) or broken(f'pod {n} does not lead')
    def http(self, n, port, path, body=None, **headers):
        try:
            conn = http.client.HTTPConnection(self.ip(n), port, timeout=6); conn.request('POST' if body else 'GET', path, body, headers)
            answer = conn.getresponse()
            return answer.status, answer.read().decode()
        except (OSError, http.client.HTTPException) as failed: return 0, str(failed)
    def call(self, n, path, **body):
        status, text = self.http(n, P, '/v3/' + path, json.dumps(body))
        return json.loads(text) if status == 200 else {}
    def put(self, n, key, value='v'): return self.call(n, 'kv/put', key=b64(key), value=b64(value))
    def write(self, key): return int((until(lambda: self.put(0, key), 30) or broken('no write'))['header']['revision'])
    def has(self, n, key): return 'kvs' in self.call(n, 'kv/range', key=b64(key))
    def members(self, n): return self.call(n, 'cluster/member/list').get('members', [])
    def ready(self, *ns): return all(self.http(n, P + 2, '/readyz')[0] == 200 for n in ns)
    def expect(self, *ns): until(lambda: self.ready(*ns), 60) or broken(f'{self.space} is not ready: ' + self.said(ns[-1]))
    def said(self, n):
        lines = [json.loads(l) for l in open(f'{self.space}{n}.log') if l.startswith('{') and l.endswith('}\n') and '"level":"info"' not in l]
        return ' '.join(str(lines[-1].get(k, '')) for k in ('msg', 'error', 'reason')).strip()[:260] if lines else 'nothing logged'
