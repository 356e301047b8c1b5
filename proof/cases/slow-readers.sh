#!/bin/bash
# 1,000 clients ask for 4 MB and read nothing: others are answered meanwhile, and all is well once those have left.
# Inside a network of its own, with packets and socket buffers as on an ordinary network: loopback's hide it. Needs root
# or user namespaces (`unshare -rn`), python3. (etcd 3.7.3 answers again after half a minute, at 6 MB of memory a
# client.)
[ -n "$INSIDE" ] || INSIDE=1 exec unshare -rn "$0"
ip link set lo mtu 1500 up; sysctl -qw net.ipv4.tcp_wmem="4096 16384 65536"
d=$(mktemp -d); p=${PORT:-42600}; ulimit -n 5000
"$BIN/etcd" --data-dir "$d/d" --listen-client-urls http://127.0.0.1:$p --advertise-client-urls http://127.0.0.1:$p \
  --listen-peer-urls http://127.0.0.1:$((p+1)) --initial-advertise-peer-urls http://127.0.0.1:$((p+1)) \
  --initial-cluster default=http://127.0.0.1:$((p+1)) >"$d/log" 2>&1 &
pid=$!
for _ in $(seq 150); do grep -q 'ready to serve' "$d/log" && break; sleep 0.1; done
python3 - $p <<'P'
import base64, json, socket, sys, time, urllib.request
port = int(sys.argv[1]); url = f'http://127.0.0.1:{port}'
b64 = lambda b: base64.b64encode(b).decode()
def ask(path, body=None, limit=10):
    return urllib.request.urlopen(urllib.request.Request(url + path, body and json.dumps(body).encode()), timeout=limit).read()
for i in range(4): ask('/v3/kv/put', {'key': b64(b'big%d' % i), 'value': b64(bytes(1_000_000))})
body = json.dumps({'key': b64(b'big'), 'range_end': b64(b'bih')}).encode()
deaf = []
for _ in range(1000):
    s = socket.socket(); s.setsockopt(socket.SOL_SOCKET, socket.SO_RCVBUF, 4096); s.settimeout(5); s.connect(('127.0.0.1', port))
    s.sendall(b'POST /v3/kv/range HTTP/1.1\r\nHost: x\r\nContent-Length: %d\r\n\r\n' % len(body) + body); deaf.append(s)
def well(limit):
    start = time.time()
    while time.time() - start < limit:
        try: ask('/health', limit=5); return True
        except OSError: time.sleep(0.2)
    return False
time.sleep(3); beside = well(30)
for s in deaf: s.close()
after = well(30)
print('right: others are answered' if beside and after else f'wrong: answered beside them: {beside}, after they left: {after}')
sys.exit(0 if beside and after else 1)
P
status=$?; kill -9 $pid; wait $pid 2>/dev/null; rm -rf "$d"; exit $status
