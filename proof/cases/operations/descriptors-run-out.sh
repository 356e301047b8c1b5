#!/bin/bash
# Clients that leak connections must not end the member (etcd-io/etcd#2477, #12603, #13859). etcd keeps 150 descriptors
# for its files and lets further clients wait; those already connected go on working. Default flags, 400 descriptors,
# 450 idle connections, a write a second. Needs python3 and prlimit.
exec python3 - <<'P'
import atexit, base64, http.client, json, os, shutil, socket, ssl, subprocess, sys, tempfile, threading, time
BIN, P = os.path.abspath(os.environ['BIN']), int(os.environ.get('PORT', 23400))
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

member = start(before=['prlimit', '--nofile=400:400'])
conn = http.client.HTTPConnection('127.0.0.1', P, timeout=30)
post('/v3/kv/put', {'key': 'YQ=='}, conn)
idle = [socket.create_connection(('127.0.0.1', P), 30) for _ in range(450)]
for second in range(45):
    try: post('/v3/kv/put', {'key': 'YQ=='}, conn)
    except (OSError, http.client.HTTPException):
        time.sleep(3)
        end(False, f'after {second} writes beside 450 idle connections the member is gone (exit code {member.poll()}): ' + logged('fatal'))
    time.sleep(1)
for s in idle: s.close()
end(post('/v3/kv/put', {'key': 'YQ=='})[0] == 200, 'the member outlives more connections than it has descriptors')
P
