"""A member and its gRPC proxy have the chart's 512 MiB each. Clients of the proxy lag far behind.

One asks for 300 values of 1 MB and reads nothing. That must not keep another's large reads waiting. Then a hundred
watchers on slow links (64 kB/s each) catch up on such values. The proxy must stay up, close none of them, and pass a
fast watcher's events on at once. When the others have left, those that remain must get every event once.

etcd's proxy takes about 2 GiB for this, and its events can be late.
"""

# @Covers(seconds = 40, paths = {"proxy/grpc"})

import re
import socket
import threading
import time
from collections.abc import Iterator
from contextlib import suppress

from harness import BIN, PORT, beside, end, expect, memory, sole, until
from harness.grpc import USUAL_WINDOW, WIDE_WINDOW, Channel, field
from harness.servers import Server

SLOW_WATCHERS, REMAINING, BYTES_PER_SECOND = 100, 5, 64_000
VALUES, LARGE = 12, 1_000_000
hurry = threading.Event()


def numbers(frames: Iterator[tuple[int, bytes]]) -> Iterator[int]:
    """Yields the number at the beginning of each value."""
    rest = b""
    for _, data in frames:
        *found, rest = re.split(rb"#(\d{4})#", rest[-5:] + data)
        yield from map(int, found[1::2])


def slowly(channel: Channel, range_end: bytes) -> Iterator[tuple[int, bytes]]:
    with suppress(OSError):  # the end of the thread tells
        for stream, data in channel.watch(b"/far", range_end, start_revision=1):
            yield stream, data
            hurry.wait(len(data) / BYTES_PER_SECOND)
            channel.grant(stream, len(data))


def reaches(seen: list[int], count: int) -> bool:
    return bool(until(lambda: len(seen) >= count, 30, 0.01))


member = sole(env=memory(512))
proxy = Server("proxy", "127.0.0.1", PORT + 2, 30)
words = ["grpc-proxy", "start", member.endpoints, f"--listen-addr={proxy.host}:{proxy.port}"]
proxy.launch([BIN / "etcd", *words], memory(512))
for n in range(VALUES):
    member.write("/far", f"#{n:04}#".ljust(LARGE), seconds=240)
proxy.require(until(lambda: proxy.request("/proxy/metrics").ok, 60), "does not start")

stopped, reader = Channel(proxy, USUAL_WINDOW), Channel(proxy, WIDE_WINDOW)
for _ in range(300):
    stopped.call("KV/Range", field(1, b"/far"))
read: list[int] = []
beside(read.extend, numbers(reader.data()))
for n in range(30):
    reader.call("KV/Range", field(1, b"/far"))
    proxy.expect(reaches(read, n + 1), "keeps a read waiting behind a client that has stopped")
stopped.socket.shutdown(socket.SHUT_RDWR)

near = Channel(proxy, WIDE_WINDOW).watch(b"/near")
next(near)
heard: list[int] = []
beside(heard.extend, numbers(near))
channels = [Channel(proxy, USUAL_WINDOW) for _ in range(SLOW_WATCHERS)]
seen: list[list[int]] = [[] for _ in channels]
# Their ranges differ, so that they share nothing.
slow = [beside(seen[n].extend, numbers(slowly(each, b"/far%d" % n))) for n, each in enumerate(channels)]
delay = 0.0
for n in range(40):
    member.write("/near", f"#{n:04}#".ljust(5000), seconds=240)
    written = time.monotonic()
    proxy.expect(reaches(heard, n + 1), "keeps an event waiting behind slow watchers")
    delay = max(delay, time.monotonic() - written)
    time.sleep(0.25)
expect(all(each.is_alive() for each in slow), "the connection of a slow watcher was closed")

for channel in channels[REMAINING:]:
    channel.socket.shutdown(socket.SHUT_RDWR)
hurry.set()
whole = [list(range(VALUES))] * REMAINING
proxy.expect(until(lambda: seen[:REMAINING] == whole, 60), f"gave the slow watchers {seen[:REMAINING]}")
end(delay < 5, f"events were up to {delay:.1f} s late, at {proxy.mib('VmHWM')} MiB")
