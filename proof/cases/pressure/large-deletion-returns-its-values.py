"""A member has the chart's 512 MiB. A client deletes 45 MB with prev_kv, and reads them only after a compaction.

The deletion has taken effect, so this response is the only place that still has the values. It must hold them all, as
etcd's does.
"""

# @Covers(seconds = 37, paths = {"member/serving/service"})

from harness import end, memory, require, sole, until
from harness.grpc import DATA, END_STREAM, HEADERS, USUAL_WINDOW, WIDE_WINDOW, Channel, field

member = sole(env=memory(512))
values = [b"%02d" % n * 500_000 for n in range(45)]
for n, value in enumerate(values):
    member.write(f"old/{n:02}", value, seconds=240)

channel = Channel(member, USUAL_WINDOW)
channel.call("KV/DeleteRange", field(1, b"old/") + field(2, b"old0") + field(3, True))
require(until(lambda: not member.has("old/00"), 60), "the keys were not deleted")
member.write("later", seconds=60)
member.compact()

channel.grant(1, WIDE_WINDOW)
response = bytearray()
for kind, flags, _, body in channel.frames():
    if kind == HEADERS and flags & END_STREAM:
        break
    if kind == DATA:
        response += body
found = sum(field(5, value) in response for value in values)
end(found == len(values), f"the response has {found} of {len(values)} values")
