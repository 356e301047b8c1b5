"""A network of the case's own, a name server for it, and lines that can be slow."""

import socket
import struct
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from pathlib import Path

from harness.case import SCRATCH, beside, restart_under
from harness.processes import run

HOSTS = SCRATCH / "hosts"
A, PTR = 1, 12
LOOPBACK = socket.inet_aton("127.0.0.1")


def own_network(mtu: int = 65536) -> None:
    """Moves the case into a network with only loopback, HOSTS for its hosts file and 127.0.0.1 for its name server."""
    restart_under("unshare", "--map-root-user", "--net", "--mount")
    run("ip", "link", "set", "lo", "mtu", str(mtu), "up").require()
    HOSTS.write_text("127.0.0.1 localhost\n")
    Path("resolv.conf").write_text("nameserver 127.0.0.1\n")
    for name in "hosts", "resolv.conf":
        run("mount", "--bind", name, f"/etc/{name}").require()


def own_machine() -> None:
    """Moves a proof that runs as root into network and process namespaces of its own, so that nothing outlives it."""
    init = ["sh", "-c", '"$@"; exit', "init"]  # it reaps orphans, for which their former owners may be waiting
    restart_under("unshare", "--net", "--pid", "--kill-child", "--mount-proc", *init)
    run("ip", "link", "set", "lo", "up").require()


class NameServer:
    """Answers after `delay` seconds, with the records that a function finds for a type and an encoded name."""

    def __init__(self, records: Callable[[int, bytes], list[bytes]], ttl: int) -> None:
        self.delay = 0.0
        self._records, self._ttl = records, ttl
        self._socket = socket.socket(type=socket.SOCK_DGRAM)
        self._socket.bind(("127.0.0.1", 53))
        beside(self._serve)

    def _serve(self) -> None:
        while True:
            query, sender = self._socket.recvfrom(999)
            question = query[12 : query.index(0, 12) + 5]  # the name, its type and its class
            kind = question[-3]
            records = self._records(kind, question[:-4])
            answer = query[:2] + struct.pack(">5H", 0x8180, 1, len(records), 0, 0) + question
            for record in records:  # 0xC00C points at the question's name
                answer += struct.pack(">3HIH", 0xC00C, kind, 1, self._ttl, len(record)) + record
            threading.Timer(self.delay, self._socket.sendto, (answer, sender)).start()


def hang_up(*ends: socket.socket) -> None:
    for each in ends:
        with suppress(OSError):  # the other side was first
            each.shutdown(socket.SHUT_RDWR)


class Line:
    """Leads from one port to another. It passes `rate` bytes a second on each connection; 0 is no limit."""

    def __init__(self, port: int, target: int) -> None:
        self.url = f"http://127.0.0.1:{port}"
        self.rate = 0
        beside(self._accept, socket.create_server(("127.0.0.1", port)), target)

    def _accept(self, door: socket.socket, target: int) -> None:
        while True:
            near, _ = door.accept()
            try:
                self.admit(near)
                far = socket.create_connection(("127.0.0.1", target))
            except OSError:
                near.close()
                continue
            beside(self.carry, near, far)
            beside(self.carry, far, near)

    def admit(self, near: socket.socket) -> None:
        """Lets a subclass greet a connection, or refuse it with an OSError."""

    def carry(self, source: socket.socket, sink: socket.socket) -> None:
        with suppress(OSError):
            while data := source.recv(32768):
                sink.sendall(data)
                if rate := self.rate:
                    time.sleep(len(data) / rate)
        hang_up(source, sink)
