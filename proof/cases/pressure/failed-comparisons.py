"""A member has the chart's 512 MiB. A client sends hundreds of transactions at once, and reads as fast as it can.

They are those of Kubernetes: if the key is unchanged, delete it, else get it. Every comparison fails, and the values
add up to more than the member's heap. All must be answered, as by etcd.
"""

# @Covers(seconds = 22, paths = {"rpc/flow", "member/serving/admission"})

from collections import Counter
from contextlib import suppress

from harness import end, expect, memory, sole
from harness.grpc import END_STREAM, HEADERS, WIDE_WINDOW, Channel, field

member = sole(env=memory(512))
unchanged = field(2, 2) + field(3, b"key") + field(6, 1)
txn = field(1, unchanged) + field(2, field(3, field(1, b"key"))) + field(3, field(1, field(1, b"key")))


def burst(count: int, size: int) -> None:
    member.write("key", "v" * size, seconds=240)
    channel, received, ended = Channel(member, WIDE_WINDOW), Counter[int](), list[int]()
    with suppress(OSError):  # the missing answers tell
        for _ in range(count):
            channel.call("KV/Txn", txn)
        for kind, flags, stream, body in channel.frames():
            received[stream] += len(body)
            if kind == HEADERS and flags & END_STREAM:
                ended.append(stream)
            if len(ended) == count:
                break
    whole = sum(received[stream] > size for stream in ended)
    expect(whole == count, f"{whole} of {count} transactions that read {size} bytes were answered")


burst(count=600, size=100_000)
burst(count=400, size=1_000_000)
end(True, f"all transactions were answered; the server held up to {member.mib('VmHWM')} MiB")
