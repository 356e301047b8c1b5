"""A member has the chart's 512 MiB. Clients send bursts of gets, each 60 MB or more in all, and read at once.

They use one connection or many, and gRPC or JSON. So they do with small puts that ask for large previous values. All
must be answered, as by etcd.
"""

# @Covers(seconds = 52, paths = {"rpc/flow"})

import time
from collections import Counter
from collections.abc import Callable
from contextlib import suppress

from harness import b64, beside, end, expect, memory, sole
from harness.grpc import USUAL_WINDOW, Channel, field

member = sole(env=memory(512))
answered: list[object] = []


def ask(method: str, requests: list[bytes], size: int) -> None:
    channel, received, left = Channel(member, USUAL_WINDOW), Counter[int](), len(requests)
    with suppress(OSError):  # the missing answers tell
        for request in requests:
            channel.call(method, request)
        for stream, data in channel.data():
            received[stream] += len(data)
            channel.grant(stream, len(data))
            if received[stream] > size >= received[stream] - len(data):
                answered.append(stream)
                left -= 1
            if not left:
                return


def gets(count: int, size: int) -> None:
    ask("KV/Range", [field(1, b"large")] * count, size)


def puts_with_previous_values(count: int, size: int) -> None:
    for n in range(count):
        member.write(f"old{n}", "v" * size, seconds=240)
    ask("KV/Put", [field(1, b"old%d" % n) + field(4, True) for n in range(count)], size)


def json_get(_count: int, _size: int) -> None:
    if member.call("kv/range", timeout=100, key=b64("large")):
        answered.append("json")


def burst(client: Callable[[int, int], None], connections: int, count: int, size: int) -> None:
    member.write("large", "v" * size, seconds=240)
    answered.clear()
    threads = [beside(client, count, size) for _ in range(connections)]
    limit = time.monotonic() + 120
    for each in threads:
        each.join(max(0, limit - time.monotonic()))
    asked = f"{connections * count} {client.__name__} of {size} bytes over {connections} connections"
    expect(len(answered) == connections * count, f"{len(answered)} of {asked} were answered")


burst(gets, connections=1, count=60, size=1_000_000)
burst(gets, connections=1, count=1000, size=60_000)
burst(gets, connections=100, count=1, size=1_000_000)
burst(json_get, connections=100, count=1, size=1_000_000)
burst(puts_with_previous_values, connections=1, count=80, size=1_000_000)
end(True, f"all gets were answered; the server held up to {member.mib('VmHWM')} MiB")
