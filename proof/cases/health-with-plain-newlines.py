"""A health check whose lines end without a carriage return is answered. Images without curl make it with /dev/tcp."""

import socket

from harness import end, sole

member = sole()
with socket.create_connection((member.host, member.port), timeout=5) as connection:
    connection.sendall(b"GET /health HTTP/1.1\nHost: localhost\nConnection: close\n\n")
    answer = connection.makefile().read()
end('"health":"true"' in answer, f"a health check with plain newlines gets {answer.splitlines()[:1]}")
