"""A gRPC proxy that has just started has little memory, and its member has plenty. Clients ask for more than it holds.

Gets must all be answered, also of many values that the proxy would cache. Transactions cannot be repeated, so some may
fail. The proxy must stay up.
"""

from collections import Counter
from contextlib import suppress

from harness import BIN, PORT, end, kill, memory, sole, until
from harness.grpc import USUAL_WINDOW, Channel, field
from harness.servers import Server

LARGE, CACHED = 1_500_000, 530_000

member = sole(env=memory(4096))
proxy = Server("proxy", "127.0.0.1", PORT + 2, 30)


def start_proxy(mib: int) -> None:
    words = ["grpc-proxy", "start", member.endpoints, f"--listen-addr={proxy.host}:{proxy.port}"]
    proxy.launch([BIN / "etcd", *words], memory(mib, ""))
    proxy.require(until(lambda: proxy.request("/proxy/metrics").ok, 60), "does not start")


def answers(method: str, requests: list[bytes], size: int) -> int:
    received = Counter[int]()
    with suppress(OSError):  # the missing answers tell
        channel = Channel(proxy, USUAL_WINDOW)
        channel.socket.settimeout(10)
        for request in requests:
            channel.call(method, request)
        for stream, data in channel.data():
            received[stream] += len(data)
            channel.grant(stream, len(data))
            if sum(got > size for got in received.values()) == len(requests):
                break
    return sum(got > size for got in received.values())


member.write("large", "v" * LARGE)
get = field(1, b"large")
txn = field(2, field(1, get))

start_proxy(256)
answered = answers("KV/Range", [get] * 300, LARGE)
proxy.expect(answered == 300, f"answers {answered} of 300 gets")
answered = answers("KV/Txn", [txn] * 25, LARGE)
proxy.expect(answered == 25, f"answers {answered} of 25 transactions")
kill(proxy)

start_proxy(256)
answers("KV/Txn", [txn] * 150, LARGE)
proxy.expect(until(lambda: answers("KV/Range", [get], LARGE), 10), "does not serve after 150 transactions")
kill(proxy)

start_proxy(128)
for n in range(70):
    member.write(f"k{n}", "v" * CACHED)
    proxy.expect(answers("KV/Range", [field(1, b"k%d" % n)], CACHED), f"does not answer get number {n + 1}")
end(True, "all gets were answered, and the proxy stayed up")
