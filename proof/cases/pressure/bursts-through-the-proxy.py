"""A gRPC proxy that has just started has little memory, and its member has plenty. Clients ask for more than it holds.

Reads must all be answered, also of many values that the proxy would cache. So must a burst of writes with large
responses, and each must take effect once.
"""

# @Covers(seconds = 115, paths = {"proxy/grpc"})

from collections import Counter
from contextlib import suppress

from harness import BIN, PORT, end, kill, memory, sole, until
from harness.grpc import DATA, END_STREAM, HEADERS, USUAL_WINDOW, Channel, field
from harness.servers import Server

LARGE, CACHED = 1_500_000, 530_000

member = sole(env=memory(4096))
proxy = Server("proxy", "127.0.0.1", PORT + 2, 30)


def start_proxy(mib: int, *flags: str) -> None:
    if not proxy.exited():
        kill(proxy)
    words = ["grpc-proxy", "start", member.endpoints, f"--listen-addr={proxy.host}:{proxy.port}"]
    proxy.launch([BIN / "etcd", *words, *flags], memory(mib, ""))
    proxy.require(until(lambda: proxy.request("/proxy/metrics").ok, 60), "does not start")


def answers(method: str, requests: list[bytes], size: int) -> tuple[int, int]:
    """Counts the calls that got more than `size` bytes, and those that ended with a status."""
    received, ended = Counter[int](), 0
    with suppress(OSError):  # the missing answers tell
        channel = Channel(proxy, USUAL_WINDOW)
        channel.socket.settimeout(10)
        for request in requests:
            channel.call(method, request)
        for kind, flags, stream, body in channel.frames():
            if kind == DATA and body:
                received[stream] += len(body)
                channel.grant(stream, len(body))
            elif kind == HEADERS and flags & END_STREAM and (ended := ended + 1) == len(requests):
                break
    return sum(got > size for got in received.values()), ended


def burst(what: str, method: str, requests: list[bytes], size: int) -> None:
    answered, ended = answers(method, requests, size)
    proxy.expect(answered == ended == len(requests), f"answers {answered} and ends {ended} of {len(requests)} {what}")


member.write("large", "v" * LARGE)
for n in range(120):
    member.write(f"k{n}", "v" * CACHED)
get, gets = field(1, b"large"), [field(1, b"k%d" % n) for n in range(120)]
reading = field(2, field(1, get))
writing = reading + field(2, field(2, field(1, b"small")))

start_proxy(512)
burst("gets", "KV/Range", [get] * 300, LARGE)
burst("transactions that only read", "KV/Txn", [reading] * 100, LARGE)
before = member.write()
burst("transactions that write", "KV/Txn", [writing] * 150, LARGE)
written = member.write() - before - 1
proxy.expect(written == 150, f"made {written} writes of 150")
burst("gets after these", "KV/Range", [get], LARGE)

start_proxy(256, "--namespace=l")
burst("gets in a namespace", "KV/Range", [field(1, b"arge")] * 200, LARGE)

start_proxy(256, "--experimental-leasing-prefix=leased/")
burst("gets of keys to lease", "KV/Range", gets, CACHED)

start_proxy(128)
for each in gets:
    burst("gets of a value to cache", "KV/Range", [each], CACHED)
end(True, "all calls were answered, and the proxy stayed up")
