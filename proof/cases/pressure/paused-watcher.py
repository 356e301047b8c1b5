"""A watcher pauses for a moment while 60 values of 200 kB are written. No message that it gets may exceed 4 MiB.

Most gRPC clients (Python, Node, Rust, Java, C++) refuse a larger one, and their watch ends. etcd sends these revisions
one by one.
"""

from harness import end, memory, sole
from harness.grpc import USUAL_WINDOW, WIDE_WINDOW, Channel

member = sole(env=memory(8192))
channel = Channel(member, USUAL_WINDOW)
frames = channel.watch(b"/conf/", b"/conf0")
stream = next(frames)[0]
for n in range(60):
    member.write(f"/conf/{n}", "v" * 200_000)
member.write("/conf/last-key", "")
channel.grant(stream, WIDE_WINDOW)

unread, largest = bytearray(), 0
for _, data in frames:
    unread += data
    while len(unread) >= 5 and len(unread) >= 5 + (size := int.from_bytes(unread[1:5])):
        largest = max(largest, size)
        if b"/conf/last-key" in unread[: 5 + size]:
            end(largest <= 4 << 20, f"the largest watch response had {largest} bytes; clients take 4194304")
        del unread[: 5 + size]
end(False, "the connection was closed")
