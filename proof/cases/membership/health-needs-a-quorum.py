"""`/health` passes only if the read has reached a quorum, which it can while nobody can dial the member.

A member reads from the streams that it dials, and posts its own messages until the others have dialed theirs. So
cutting only the connections to its peer port, as etcd's `TestHTTPHealthHandler` does, isolates it only if those
streams were open by then.
"""

# @Covers(seconds = 35, paths = {"http/HealthHttp", "consensus/ReadBarriers"})

import socket
from contextlib import suppress

from harness import PORT, end, expect, members, require, serving, until
from harness.network import Line, hang_up


class Door(Line):
    """Refuses connections until it is opened. Once it is cut, it drops all bytes and tells nobody."""

    opened = cut = False

    def admit(self, near: socket.socket) -> None:
        if not self.opened:
            raise ConnectionRefusedError

    def carry(self, source: socket.socket, sink: socket.socket) -> None:
        with suppress(OSError):
            while data := source.recv(32768):
                if not self.cut:
                    sink.sendall(data)
        if not self.cut:
            hang_up(source, sink)


m1, m2, m3 = all_three = members(3, timeout=10)
door = Door(PORT + 8, m1.peer_port)
m1.peer_url = door.url
serving(*[each.start() for each in all_three])

m2.write("news", "from m2", seconds=30)
expect(m1.is_healthy_within(30), "a member that nobody can dial fails /health")
expect(until(lambda: m1.has("news"), 30), "it passes /health, but lacks a write")
m1.write("reply", "from m1", seconds=30)
expect(until(lambda: m3.has("reply"), 30), "it passes /health, but its write reaches nobody")
m2.pause()
m3.pause()
expect(not m1.request("/health").ok, "it passes /health while both peers are paused")
m2.resume()
m3.resume()

door.opened = True
require(until(lambda: m1.logged('"stream-writer-type":"stream Message"') >= 2, 30), "the peers open no streams")
require(m1.is_healthy_within(30), "m1 does not recover")
door.cut = True
answer = m1.request("/health")
end(not answer.ok, f"m1 reaches a quorum while nobody has dialed it, and answers {answer} once its streams are cut")
