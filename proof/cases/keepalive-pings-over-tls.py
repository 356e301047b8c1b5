"""Clients that ping often (Rust's etcd-client, gRPC core, jetcd) keep their TLS connection, as with etcd.

See jetcd#1075 and etcd-client#42.
"""

import socket
import ssl
import time

from harness import PORT, end, expect, sole
from harness.grpc import GOAWAY, PING, PREFACE, SETTINGS, frame

URL = f"https://127.0.0.1:{PORT}"
sole("--auto-tls", f"--listen-client-urls={URL}", f"--advertise-client-urls={URL}")
tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
tls.check_hostname, tls.verify_mode = False, ssl.CERT_NONE
tls.set_alpn_protocols(["h2"])
connection = tls.wrap_socket(socket.create_connection(("127.0.0.1", PORT), timeout=30), server_hostname="localhost")
connection.sendall(PREFACE + frame(SETTINGS, b""))
frames = connection.makefile("rb")
for pings in range(1, 8):  # the answer to the seventh shows that the sixth was tolerated
    connection.sendall(frame(PING, b"12345678"))
    kind = None
    while kind != PING:
        head = expect(frames.read(9), f"after {pings} pings the connection is closed")
        kind, body = head[3], frames.read(int.from_bytes(head[:3]))
        expect(kind != GOAWAY, f"after {pings} pings the connection is ended: {body[8:]!r}")
    time.sleep(1)
end(True, "the connection stays, however often the client pings")
