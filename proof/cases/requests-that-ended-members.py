"""Odd requests neither end a member nor keep it from starting again. etcd 3.7.3 ends at the last one."""

import socket
from contextlib import suppress

from harness import end, sole, stop, until
from harness.grpc import curl, field

member = sole("--warning-apply-duration=1ns", timeout=5)


def survives(request: str, seconds: float = 1) -> None:
    member.expect(not until(member.exited, seconds), f"ends at {request}")
    stop(member)
    member.start().is_healthy_within(15)
    member.expect(not member.exited(), f"does not start after {request}")


member.call("cluster/member/add", peerURLs=["http://:1/%zz"])
survives("a malformed peer URL")

with socket.create_connection((member.host, member.port), timeout=3) as connection:
    connection.sendall(b"GET //\x7f HTTP/1.1\r\nHost: x\r\n\r\n")
    with suppress(OSError):  # it need not answer
        connection.recv(99)
survives("byte 7f in a path")

transaction = b""
for _ in range(4900):
    transaction = field(2, field(4, transaction))
curl(member, "KV/Txn", transaction, seconds=5)
survives("a transaction nested 4,900 deep")

curl(member, "KV/Range", field(1, b"a") + b"\x9b\x06" * 150 + b"\x9c\x06" * 150, seconds=5)
survives("nested unknown groups")

member.etcdctl("--command-timeout=5s", "member", "add", "x", "--learner", "--peer-urls=http://127.0.0.1:66000")
survives("a peer at port 66000", seconds=2)

member.call("auth/role/add", name="k" * 40_000)
survives("a role with a name of 40,000 bytes")
end(True, "the member lives on")
