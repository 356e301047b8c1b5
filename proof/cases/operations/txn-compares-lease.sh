#!/bin/bash
# etcdctl txn can compare a key's lease with an id in hex, as lease grant prints it (etcd-io/etcd#20773). Fails on etcd
# 3.7.3 too, whose etcdctl panics; etcd's main branch has the fix (pull 21422). Needs python3.
exec python3 - <<'P'
import atexit, base64, http.client, json, os, shutil, socket, ssl, subprocess, sys, tempfile, threading, time
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 23440))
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

start()
post('/v3/lease/grant', {'ID': 0xabc, 'TTL': 600}); post('/v3/kv/put', {'key': 'YQ==', 'lease': 0xabc})
for lease, expected in (('abc', 'SUCCESS'), ('abd', 'FAILURE')):
    done = run(BIN + '/etcdctl', f'--endpoints=http://127.0.0.1:{P}', '--command-timeout=30s', 'txn', input=f'lease("a") = "{lease}"\n\n\n\n')
    if not done.stdout.startswith(expected): end(False, f'exit code {done.returncode}: ' + done.stdout.split('\n')[0])
end(True, 'leases can be compared')
P
