#!/bin/bash
# Clients that leak connections must not end the member (etcd-io/etcd#2477, #12603, #13859). etcd keeps 150 descriptors
# for its files and lets further clients wait; those already connected go on working. Default flags, 400 descriptors,
# 450 idle connections, a write a second. Needs python3 and prlimit.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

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
