"""etcdctl and the gRPC proxy take an endpoint as people copy it, with a slash at the end: http://127.0.0.1:2379/"""

import socket

from harness import BIN, PORT, Process, end, sole, tool, until


def proxy_listens() -> bool:
    with socket.socket() as probe:
        return probe.connect_ex(("127.0.0.1", PORT + 2)) == 0


def etcdctl(endpoints: str, command: str) -> None:
    tool("etcdctl", "--command-timeout=3s", endpoints, *command.split(), seconds=8).expect()


with_slash = sole().endpoints + "/"
for command in "put a b", "endpoint health", "snapshot save saved.db":
    etcdctl(with_slash, command)
Process("proxy").launch([BIN / "etcd", "grpc-proxy", "start", with_slash, f"--listen-addr=127.0.0.1:{PORT + 2}"])
until(proxy_listens, 10)
etcdctl(f"--endpoints=http://127.0.0.1:{PORT + 2}", "get a")
end(True, "http://127.0.0.1:PORT/ is taken as an endpoint")
