"""Two of three members run, on a slow link. It fails for some seconds, in which 75 clients each put 1 MB.

They go through the follower. The puts may fail, but the cluster serves again once the link is back. This needs 2 GB of
memory.
"""

# @Covers(seconds = 130, paths = {"consensus/PeerInbox", "consensus/ProposalQueue"})

import json
import queue
import socket
import threading
import time
from contextlib import suppress

from harness import PORT, b64, beside, end, leader_first, members, require, serving, until
from harness.members import SLOW_ELECTIONS
from harness.network import Line, hang_up

BYTES_PER_SECOND = 5e6
is_cut = threading.Event()
ends: list[socket.socket] = []


class Link(Line):
    """Takes all that is sent at once, and passes it on slowly."""

    def admit(self, near: socket.socket) -> None:
        if is_cut.is_set():
            raise ConnectionRefusedError

    def carry(self, source: socket.socket, sink: socket.socket) -> None:
        ends.append(source)
        held = queue.SimpleQueue[bytes]()
        beside(self.take, source, held)
        due = 0.0
        with suppress(OSError):  # the link was cut
            sink.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
            while data := held.get():
                due = max(due, time.monotonic() - 0.3) + len(data) / BYTES_PER_SECOND
                sink.sendall(data)
                time.sleep(max(0, due - time.monotonic()))
        hang_up(source, sink)

    def take(self, source: socket.socket, held: queue.SimpleQueue[bytes]) -> None:
        with suppress(OSError):
            while data := source.recv(1 << 18):
                held.put(data)
        held.put(b"")


two = members(3, *SLOW_ELECTIONS)[:2]
for n, member in enumerate(two):
    member.peer_url = Link(PORT + 6 + n, member.peer_port).url
serving(*[member.start() for member in two])
body = json.dumps({"key": b64("big"), "value": b64("x" * 1_000_000)})
request = f"POST /v3/kv/put HTTP/1.1\r\nHost: x\r\nContent-Length: {len(body)}\r\n\r\n{body}".encode()
for _ in range(2):  # a young member may be too slow to have all puts waiting when the link returns
    leader, follower = leader_first(two)
    is_cut.set()
    hang_up(*ends)
    leader.put()  # its log is longer, so it leads again afterwards
    clients = [socket.create_connection((follower.host, follower.port), timeout=60) for _ in range(75)]
    for each in clients:
        each.sendall(request[:-2])
    require(until(lambda: all("\netcd_server_has_leader 0" in m.page("/metrics") for m in two), 40), "a leader stays")
    for each in clients:
        each.sendall(request[-2:])
    time.sleep(3)
    is_cut.clear()
    time.sleep(30)  # the link takes 15 s for the puts, and a write that passes before them proves nothing
    for each in clients:
        each.close()
    leader.expect(until(follower.put, 60), "takes no write after the link is back")
end(True, "the cluster serves again")
