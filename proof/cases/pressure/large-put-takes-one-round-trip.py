"""A client is 500 ms away. On a connection in use, a put of 100 kB takes one round trip, as a small one does.

etcd widens the windows of its streams to fit the link.
"""

# @Covers(seconds = 9, paths = {"ReceiveWindows"})

import queue
import time

from harness import beside, end, sole
from harness.grpc import Writer

ROUND_TRIP = 0.5
under_way = queue.SimpleQueue[tuple[float, bytes]]()


class Distant(Writer):
    """Whatever it sends arrives a round trip later."""

    def _send(self, data: bytes) -> None:
        under_way.put((time.monotonic() + ROUND_TRIP, data))

    def carry(self) -> None:
        while True:
            due, data = under_way.get()
            time.sleep(max(0, due - time.monotonic()))
            self.socket.sendall(data)


member = sole()
member.write()
client = Distant(member)
beside(client.carry)

took: list[float] = []
while len(took) < 10 and min(took, default=2 * ROUND_TRIP) >= 2 * ROUND_TRIP:
    began = time.monotonic()
    member.expect(client.served([client.put(b"key", 100_000)], 1, 20), "does not serve a put")
    took.append(time.monotonic() - began)
end(min(took) < 2 * ROUND_TRIP, f"the quickest of {len(took)} puts of 100 kB took {min(took):.2f} s")
