#!/bin/bash
# Odd requests, none of which may end a member or keep it from starting again. Needs python3 and curl. (etcd 3.7.3 ends
# at the last one.)
d=$(mktemp -d); p=${PORT:-42610}; url=http://127.0.0.1:$p; bad=""
start() {
  "$BIN/etcd" --data-dir "$d/d" --warning-apply-duration=1ns --listen-client-urls $url --advertise-client-urls $url --listen-peer-urls http://127.0.0.1:$((p+1)) \
    --initial-advertise-peer-urls http://127.0.0.1:$((p+1)) --initial-cluster default=http://127.0.0.1:$((p+1)) >"$d/log" 2>&1 & pid=$!
  for _ in $(seq 150); do curl -s -m 1 $url/health | grep -q true && return; kill -0 $pid 2>/dev/null || return; sleep 0.1; done
}
after() { # NAME: the member still answers, and does so once more when started again
  sleep 1; kill -0 $pid 2>/dev/null || bad="$bad $1,"
  kill $pid 2>/dev/null; wait $pid 2>/dev/null; start
  kill -0 $pid 2>/dev/null || { bad="$bad start after $1,"; rm -rf "$d/d"; start; }
}
grpc() { curl -s -m 5 --http2-prior-knowledge -H 'content-type: application/grpc' -H 'te: trailers' --data-binary @"$d/r" -o /dev/null $url/etcdserverpb.KV/$1; }
start
curl -s -m 5 -o /dev/null -d '{"peerURLs":["http://:1/%zz"]}' $url/v3/cluster/member/add; after "a malformed peer URL"
python3 - $p <<'P'
import socket, sys
s = socket.create_connection(('127.0.0.1', int(sys.argv[1]))); s.settimeout(3); s.sendall(b'GET //\x7f HTTP/1.1\r\nHost: x\r\n\r\n')
try: s.recv(99)
except OSError: pass
P
after "byte 7f in a path"
python3 - "$d/r" <<'P'
import sys
v = lambda n: bytes([n & 127 | 128]) + v(n >> 7) if n > 127 else bytes([n])
m = b''
for _ in range(4900): o = b'\x22' + v(len(m)) + m; m = b'\x12' + v(len(o)) + o
open(sys.argv[1], 'wb').write(b'\0' + len(m).to_bytes(4, 'big') + m)
P
grpc Txn; after "a transaction nested 4,900 deep"
python3 - "$d/r" <<'P'
import sys
m = b'\n\x01a' + b'\x9b\x06' * 150 + b'\x9c\x06' * 150
open(sys.argv[1], 'wb').write(b'\0' + len(m).to_bytes(4, 'big') + m)
P
grpc Range; after "nested unknown groups"
"$BIN/etcdctl" --command-timeout=5s --endpoints=127.0.0.1:$p member add x --learner --peer-urls=http://127.0.0.1:66000 >/dev/null 2>&1; sleep 1; after "a peer at port 66000"
python3 -c "print('{\"name\":\"' + 'k' * 40000 + '\"}')" > "$d/r"; curl -s -m 5 -o /dev/null -d @"$d/r" $url/v3/auth/role/add; after "a role with a name of 40,000 bytes"
kill $pid 2>/dev/null; wait $pid 2>/dev/null; rm -rf "$d"
[ -z "$bad" ] && { echo "right: the member lives on"; exit 0; }
echo "wrong: the member ended at$bad"; exit 1
