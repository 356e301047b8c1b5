#!/bin/bash
# People paste AWS_ACCESS_KEY_ID=... into ~/.aws/credentials. Amazon's SDK for Go, which etcd-backup-restore uses, takes those names in any
# case (internal/ini/tokenize.go). The endpoint is a stand-in on loopback.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
exec python3 - <<'P'
import atexit, http.server, os, shutil, subprocess, sys, tempfile, threading
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 27400))
D = tempfile.mkdtemp(); os.chdir(D); atexit.register(shutil.rmtree, D)
def end(right, text): print(('right: ' if right else 'wrong: ') + ' | '.join(text.replace(D, '').splitlines())[:400]); sys.exit(0 if right else 1)
def run(program, *words, **env):
    r = subprocess.run([f'{BIN}/{program}', *words], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
        text=True, timeout=100, env={**os.environ, **env})
    return r.returncode, r.stdout.strip()
seen = []
class Store(http.server.BaseHTTPRequestHandler):
    def do_GET(self): seen.append(self.headers.get('Authorization', '')); self.send_error(403)
    def log_message(self, *unused): pass
threading.Thread(target=http.server.ThreadingHTTPServer(('127.0.0.1', P), Store).serve_forever, daemon=True).start()
for name in [n for n in os.environ if n.startswith('AWS_') or n.lower().endswith('_proxy')]: del os.environ[name]
os.mkdir('.aws'); open('.aws/credentials', 'w').write('[default]\nAWS_ACCESS_KEY_ID=TESTKEY\nAWS_SECRET_ACCESS_KEY=test\n')
code, out = run('etcdbrctl', 'list', '--store=s3://backups/main', HOME=D, AWS_ENDPOINT_URL=f'http://127.0.0.1:{P}', AWS_REGION='eu-west-1')
end(any('Credential=TESTKEY/' in s for s in seen), 'signed with ' + seen[0].split('/')[0] if seen else out.split('msg=')[-1])
P
