"""Just enough of HTTP/2 and protobuf for a client that decides when it reads."""

import socket
import struct
import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from harness.case import beside
from harness.processes import Result, run
from harness.servers import Server

PREFACE = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
DATA, HEADERS, RST_STREAM, SETTINGS, PING, GOAWAY, WINDOW_UPDATE = 0, 1, 3, 4, 6, 7, 8
END_STREAM, ACK, END_HEADERS = 1, 1, 4
INITIAL_WINDOW_SIZE = 4
USUAL_WINDOW, WIDE_WINDOW = 65535, 1 << 30
FRAME_BYTES_MAX = 16384


def varint(value: int) -> bytes:
    return bytes([value]) if value < 128 else bytes([value & 127 | 128]) + varint(value >> 7)


def field(number: int, value: bytes | int) -> bytes:
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    return varint(number << 3 | 2) + varint(len(value)) + value


def framed(message: bytes) -> bytes:
    """A message as gRPC sends it."""
    return struct.pack(">BI", 0, len(message)) + message


def frame(kind: int, body: bytes, flags: int = 0, stream: int = 0) -> bytes:
    return len(body).to_bytes(3) + struct.pack(">BBI", kind, flags, stream) + body


def curl(server: Server, method: str, message: bytes, seconds: int) -> Result:
    """Makes one call with curl. The result has the headers and trailers, and the file "answer" has the body."""
    Path("request").write_bytes(framed(message))
    grpc = ["--http2-prior-knowledge", "-Hcontent-type: application/grpc", "-Hte: trailers"]
    files = ["--data-binary", "@request", "-D-", "-oanswer"]
    return run("curl", "-sS", f"-m{seconds}", *grpc, *files, f"{server.url}/etcdserverpb.{method}")


class Channel:
    """One connection. On each stream the server may send `window` bytes, and then as much as grant() allows."""

    def __init__(self, server: Server, window: int) -> None:
        self.socket = socket.create_connection((server.host, server.port))
        self._input = self.socket.makefile("rb")
        self._sending = threading.Lock()
        self._next_stream = 1
        self._send(PREFACE + frame(SETTINGS, struct.pack(">HI", INITIAL_WINDOW_SIZE, window)))
        self.grant(0, WIDE_WINDOW)

    def _send(self, data: bytes) -> None:
        with self._sending:
            self.socket.sendall(data)

    def grant(self, stream: int, more: int) -> None:
        self._send(frame(WINDOW_UPDATE, struct.pack(">I", more), stream=stream))

    def call(self, method: str, message: bytes, last: bool = True) -> None:
        stream = self._open(method)
        self._send(frame(DATA, framed(message), END_STREAM if last else 0, stream))

    def _open(self, method: str) -> int:
        stream = self._next_stream
        self._next_stream += 2
        headers = {":method": "POST", ":scheme": "http", ":path": f"/etcdserverpb.{method}", ":authority": "x"}
        headers |= {"content-type": "application/grpc", "te": "trailers"}
        literals = "".join(f"\0{len(name):c}{name}{len(value):c}{value}" for name, value in headers.items())
        self._send(frame(HEADERS, literals.encode(), END_HEADERS, stream))
        return stream

    def watch(self, key: bytes, range_end: bytes = b"", start_revision: int = 0) -> Iterator[tuple[int, bytes]]:
        self.call("Watch/Watch", field(1, field(1, key) + field(2, range_end) + field(3, start_revision)), last=False)
        return self.data()

    def data(self) -> Iterator[tuple[int, bytes]]:
        """Yields the stream and the content of each DATA frame, until the connection ends."""
        return ((stream, body) for kind, _, stream, body in self.frames() if kind == DATA and body)

    def frames(self) -> Iterator[tuple[int, int, int, bytes]]:
        """Yields the kind, the flags, the stream and the content of each frame, until the connection ends."""
        with suppress(OSError):
            while len(head := self._input.read(9)) == 9:
                kind, flags, stream = struct.unpack(">BBI", head[3:])
                body = self._input.read(int.from_bytes(head[:3]))
                if kind in (SETTINGS, PING) and not flags & ACK:
                    self._send(frame(kind, body if kind == PING else b"", ACK))
                yield kind, flags, stream, body


class Writer(Channel):
    """A connection for puts of any size and without a deadline. It sends only what the server's windows allow."""

    def __init__(self, server: Server) -> None:
        super().__init__(server, WIDE_WINDOW)
        self.socket.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self._changed = threading.Condition()
        self._first_window = USUAL_WINDOW
        self._credit = Counter({0: USUAL_WINDOW})  # of the connection, and of each stream beyond its first window
        self._answered = set[int]()
        self._ended = set[int]()
        beside(self._read)

    def put(self, key: bytes, size: int) -> int:
        """Begins a put, and returns its stream."""
        stream = self._open("KV/Put")
        beside(self._upload, stream, memoryview(framed(field(1, key) + field(2, bytes(size)))))
        return stream

    def served(self, streams: list[int], wanted: int, seconds: float) -> int:
        """Counts those of the puts that were served, once they are as many as wanted or the time is over."""
        with self._changed:
            self._changed.wait_for(lambda: len(self._answered.intersection(streams)) >= wanted, seconds)
            return len(self._answered.intersection(streams))

    def _upload(self, stream: int, rest: memoryview) -> None:
        def allowed() -> int:
            return min(self._first_window + self._credit[stream], self._credit[0], FRAME_BYTES_MAX, len(rest))

        with suppress(OSError):  # the missing answer tells
            while rest:
                with self._changed:
                    self._changed.wait_for(lambda: allowed() > 0 or stream in self._ended)
                    if stream in self._ended:
                        return
                    size = allowed()
                    self._credit.subtract({0: size, stream: size})
                self._send(frame(DATA, bytes(rest[:size]), END_STREAM if size == len(rest) else 0, stream))
                rest = rest[size:]

    def _read(self) -> None:
        for kind, flags, stream, body in self.frames():
            with self._changed:
                if kind == SETTINGS:
                    settings = dict(struct.iter_unpack(">HI", body))
                    self._first_window = settings.get(INITIAL_WINDOW_SIZE, self._first_window)
                elif kind == WINDOW_UPDATE:
                    self._credit[stream] += int.from_bytes(body)
                elif kind == DATA and body:
                    self._answered.add(stream)
                elif kind == RST_STREAM or (kind == HEADERS and flags & END_STREAM):
                    self._ended.add(stream)
                self._changed.notify_all()
