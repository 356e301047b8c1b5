"""A member has the chart's 512 MiB. Forty clients on slow links (64 kB/s each) catch up on 2.4 MB of history.

Another client, on a fast link, watches another key. Its events must come at once, as they do from etcd, which needs
150 MiB for this.
"""

# @Covers(seconds = 38, paths = {"rpc/flow", "mvcc/watch"})

import re
import time
from collections.abc import Iterator
from contextlib import suppress

from harness import beside, end, expect, memory, puts, require, sole, until
from harness.grpc import USUAL_WINDOW, WIDE_WINDOW, Channel

SLOW_WATCHERS, BYTES_PER_SECOND = 40, 64_000
arrived: dict[int, float] = {}


def read_slowly() -> None:
    channel = Channel(member, USUAL_WINDOW)
    with suppress(OSError):  # the end of the thread tells
        for stream, data in channel.watch(b"/far/", b"/far0", start_revision=1):
            time.sleep(len(data) / BYTES_PER_SECOND)
            channel.grant(stream, len(data))


def read_at_once(frames: Iterator[tuple[int, bytes]]) -> None:
    recent = b""
    for _, data in frames:
        recent = recent[-16:] + data
        for number in re.findall(rb"#(\d+)#", recent):
            arrived.setdefault(int(number), time.monotonic())


def longest_delay(numbers: range) -> float:
    acknowledged = {}
    for number in numbers:
        member.write("/near", f"#{number}#".ljust(5000), seconds=240)
        acknowledged[number] = time.monotonic()
        time.sleep(0.25)
    require(until(lambda: all(each in arrived for each in numbers), 240), "an event did not arrive")
    return max(0, *(arrived[each] - acknowledged[each] for each in numbers))


member = sole(env=memory(512))
for part in range(8):
    member.insist("kv/txn", 240, success=puts((f"/far/{part}/{n}" for n in range(100)), "v" * 3000))
near = Channel(member, WIDE_WINDOW).watch(b"/near")
next(near)
beside(read_at_once, near)
alone = longest_delay(range(20))
require(alone < 2, "the machine is too busy")

slow = [beside(read_slowly) for _ in range(SLOW_WATCHERS)]
delay = longest_delay(range(100, 160))
expect(all(each.is_alive() for each in slow), "the connection of a slow watcher was closed")
end(delay < 5, f"events were up to {delay:.1f} s late (alone {alone:.2f} s), at {member.mib('VmHWM')} MiB")
