#!/bin/bash
# Clients that ping often (Rust's etcd-client, gRPC core, jetcd) keep their TLS connection, as with etcd: jetcd#1075,
# etcd-client#42. Needs python3.
d=$(mktemp -d); p=${PORT:-42430}
"$BIN/etcd" --data-dir "$d/d" --auto-tls --listen-client-urls https://127.0.0.1:$p --advertise-client-urls https://127.0.0.1:$p \
  --listen-peer-urls http://127.0.0.1:$((p+1)) --initial-advertise-peer-urls http://127.0.0.1:$((p+1)) \
  --initial-cluster default=http://127.0.0.1:$((p+1)) >"$d/log" 2>&1 &
pid=$!
for _ in $(seq 150); do grep -q 'ready to serve' "$d/log" && break; sleep 0.1; done
python3 - $p ${EVERY:-1} <<'P'
import socket, ssl, sys, time
port, every = int(sys.argv[1]), float(sys.argv[2])
tls = ssl.create_default_context(); tls.check_hostname = False; tls.verify_mode = ssl.CERT_NONE; tls.set_alpn_protocols(['h2'])
s = tls.wrap_socket(socket.create_connection(('127.0.0.1', port)), server_hostname='localhost')
frame = lambda kind, flags, body: len(body).to_bytes(3, 'big') + bytes([kind, flags, 0, 0, 0, 0]) + body
s.sendall(b'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n' + frame(4, 0, b''))
got, start = b'', time.time()
for n in range(6):
    try:
        s.sendall(frame(6, 0, b'12345678'))
        end = time.time() + every
        while time.time() < end:
            s.settimeout(max(0.01, end - time.time()))
            try: b = s.recv(9999)
            except (socket.timeout, ssl.SSLWantReadError): break
            if not b: raise OSError('closed')
            got += b
    except OSError: break
while len(got) >= 9:
    size, kind = int.from_bytes(got[:3], 'big'), got[3]
    if kind == 7:
        print(f'wrong: after {n + 1} pings the connection is ended: {got[17:9 + size].decode()}'); sys.exit(1)
    got = got[9 + size:]
print('right: the connection stays, however often the client pings'); sys.exit(0)
P
r=$?; kill $pid; wait $pid 2>/dev/null; rm -rf "$d"; exit $r
