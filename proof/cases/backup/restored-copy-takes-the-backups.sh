#!/bin/bash
# A restore drill: a second release gets the values of the first, and restore.latest. The chart then runs these commands, since it
# has one store for restores and backups (coreos/etcd-operator#1417 is such a drill). The first cluster still runs and is being
# backed up. That must go on, and its own next restore must bring back its own keys.
# BIN: folder with the programs. Needs python3, openssl, ip and unshare (own network, names and mock API server); no counterpart in etcd.
# Exit 0: right, 1: wrong, 2: could not be set up.
exec unshare -rnm python3 - <<'P'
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
    def __init__(self, space, net, replicas):
        self.space, self.net, self.replicas, self.pods = space, net, replicas, {}
        with open('hosts', 'a') as hosts: hosts.writelines(f'{self.ip(n)} {self.host(n)}\n' for n in range(5))
        class Api(http.server.BaseHTTPRequestHandler):
            def log_message(*_): pass
            def do_GET(call):
                pods = sum(each.poll() is None for each in list(self.pods.values()))
                body = json.dumps({'spec': {'replicas': self.replicas}, 'status': {'replicas': pods}}).encode()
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

def brctl(line): return subprocess.run(f'{BIN}/etcdbrctl {line} --store={D}/store', shell=True, capture_output=True, text=True, env=ENV)
def backup(of): return spawn(of.space + '-backup.log', 'etcdbrctl', 'snapshot', f'--endpoints=http://{of.host(0)}:{P}', '--delta-snapshot-period=1s', f'--store={D}/store')
def log(of): return open(of.space + '-backup.log').read()
def restore(to, id):
    done = brctl(f'restore --mark-compacted --latest --initial-advertise-peer-urls=http://{to.host(0)}:{P + 1} --wal-dir={to.data(0)}/member/wal'
        f' --name=etcd-0 --data-dir={to.data(0)} --once={id} --only-on=etcd-0')
    if done.returncode: end(to is not prod, f'the restore of {to.space} is refused: ' + done.stderr[-200:])
    to.start(0, BINNACLE_RESTORE_ID=id); to.expect(0)
prod, drill = Release('prod', 1, 1), Release('drill', 2, 1)
prod.start(0); prod.expect(0); prod.write('first'); writers = [backup(prod)]
until(lambda: 'verified' in log(prod), 60) or broken('no backup')
restore(drill, 'drill'); drill.write('of-the-drill'); writers.append(backup(drill))
until(lambda: prod.put(0, 'load') and ('verified' in log(drill) or 'level=error' in log(drill) or writers[1].poll() is not None), 90)
revision = prod.write('later')
until(lambda: f'-{revision:08}-' in log(prod) or 'is not the one' in log(prod), 20)
status = brctl('status')
if status.returncode != 1 or 'a second cluster' not in status.stdout: end(False, 'status does not show the drill')
for each in writers: each.terminate(); each.wait()
drill.stop(0); prod.stop(0); restore(prod, 'for-real')
if prod.has(0, 'later') and not prod.has(0, 'of-the-drill'): end(True, 'the first cluster keeps its backups')
end(False, f"the first cluster's backup is {'refused' if 'is not the one' in log(prod) else 'behind'}; its restore lacks its later writes"
    + (" and has the drill's" if prod.has(0, 'of-the-drill') else ''))
P
