"""etcdctl goes through the forward proxy that HTTPS_PROXY names, with CONNECT, and NO_PROXY exempts a host.

Here only the proxy knows the member's name, as behind a bastion. See etcd-io/etcd#12174 and #20889.
"""

# @Covers(seconds = 6, paths = {"lib/client/src/main"})

import socket

from harness import PORT, end, expect, sole, tool
from harness.network import HOSTS, Line, own_network

own_network()
asked: list[bytes] = []


class Proxy(Line):
    def admit(self, near: socket.socket) -> None:
        asked.append(near.recv(4096))
        near.sendall(b"HTTP/1.1 200 OK\r\n\r\n")


variables = {"HTTPS_PROXY": Proxy(PORT + 2, sole().port).url}
put = [f"--endpoints=http://inner.test:{PORT}", "--dial-timeout=15s", "--command-timeout=15s", "put", "a", "b"]
done = tool("etcdctl", *put, env=variables)
expect(done.ok, f"the proxy got {len(asked)} requests, and {done}")
asked.clear()
HOSTS.write_text("127.0.0.1 inner.test\n")
expect(tool("etcdctl", *put, env=variables | {"NO_PROXY": "inner.test"}).ok and not asked, "NO_PROXY is not obeyed")
end(True, "HTTPS_PROXY and NO_PROXY are obeyed")
