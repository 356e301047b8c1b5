"""Watchers that are up to date get a deletion although a compaction follows at once, as from etcd.

A member has 32 processors and ample memory. Sixteen clients watch a prefix, and read at once. Another deletes its 1,000
keys, puts one key, and compacts to that revision.
"""

# @Covers(seconds = 21, paths = {"mvcc/watch"})

import time
from collections.abc import Iterator

from harness import beside, end, memory, puts, require, sole
from harness.grpc import WIDE_WINDOW, Channel, field
from harness.network import hang_up

ROUNDS, WATCHERS = 4, 16
CANCELED = field(4, True)


def read(frames: Iterator[tuple[int, bytes]], received: bytearray) -> None:
    for _, data in frames:
        is_cancellation = not received and len(data) < 100 and CANCELED in data
        received += data
        if is_cancellation or b"/k/end" in received:
            return


member = sole("--max-txn-ops=2000", env=memory(8192, "-XX:ActiveProcessorCount=32"))
missed = 0
for _ in range(ROUNDS):
    member.insist("kv/txn", 240, success=puts(f"/k/{n}" for n in range(1000)))
    revision = member.write("other", seconds=240) + 2
    watchers = []
    for _ in range(WATCHERS):
        channel, received = Channel(member, WIDE_WINDOW), bytearray()
        frames = channel.watch(b"/k/", b"/k0")
        next(frames)
        watchers.append((beside(read, frames, received), received, channel))

    writer = Channel(member, WIDE_WINDOW)
    time.sleep(0.5)  # for the watchers to be up to date
    deletion = field(1, b"/k/") + field(2, b"/k0")
    for method, request in ("DeleteRange", deletion), ("Put", field(1, b"other")), ("Compact", field(1, revision)):
        writer.call(f"KV/{method}", request)
        next(writer.data())
    member.write("/k/end", seconds=240)

    for reader, received, channel in watchers:
        reader.join(60)
        require(not reader.is_alive(), "a watcher got neither the last event nor a cancellation")
        missed += b"/k/999" not in received
        hang_up(channel.socket)
end(missed == 0, f"{missed} of {ROUNDS * WATCHERS} watchers that were up to date did not get the deletion")
