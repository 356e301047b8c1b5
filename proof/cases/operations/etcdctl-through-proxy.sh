#!/bin/bash
# etcdctl goes through the forward proxy that HTTPS_PROXY names, with CONNECT, and NO_PROXY exempts a host
# (etcd-io/etcd#12174, #20889). Here only the proxy knows the member's name, as behind a bastion. Needs python3, ip and
# unshare (own network and hosts file).
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from case import *
run('ip', 'link', 'set', 'lo', 'up', check=True)
for name, text in (('hosts', ''), ('resolv.conf', 'nameserver 127.0.0.1\n')):
    open(name, 'w').write(text); run('mount', '--bind', name, '/etc/' + name, check=True)

start()
proxy = socket.create_server(('127.0.0.1', P + 2)); asked = []
def copy(a, b):
    try:
        while data := a.recv(65536): b.sendall(data)
    except OSError: pass
def serve():
    while True:
        near, _ = proxy.accept(); asked.append(near.recv(4096).split(b'\r\n')[0])
        far = socket.create_connection(('127.0.0.1', P)); near.sendall(b'HTTP/1.1 200 OK\r\n\r\n')
        for pair in ((near, far), (far, near)): threading.Thread(target=copy, args=pair, daemon=True).start()
threading.Thread(target=serve, daemon=True).start()
env = {k: v for k, v in os.environ.items() if not k.lower().endswith('_proxy')} | {'HTTPS_PROXY': f'http://127.0.0.1:{P+2}'}
def put(**more): return run(BIN + '/etcdctl', f'--endpoints=http://inner.test:{P}', '--dial-timeout=15s', '--command-timeout=15s', 'put', 'a', 'b', env=env | more)
done = put()
if done.returncode: end(False, f'the proxy got {len(asked)} requests; etcdctl says: ' + done.stdout.strip().split('\n')[-1][:200])
asked.clear(); open('hosts', 'w').write('127.0.0.1 inner.test\n')
if put(NO_PROXY='inner.test').returncode or asked: end(False, 'NO_PROXY is not obeyed')
end(True, 'HTTPS_PROXY and NO_PROXY are obeyed')
P
