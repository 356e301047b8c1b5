"""One of three members behind a gRPC proxy hangs. The other two still serve writes of any size through that proxy.

One client sends 60 puts of 1 MB without a deadline, so that a third of them wait for that member. Another client then
puts 30 kB. etcd serves two of every three.
"""

# @Covers(seconds = 21, paths = {"proxy/grpc"})

from harness import BIN, PORT, cluster, end, leader_first, until
from harness.grpc import Writer
from harness.servers import Server

members = cluster(3)
proxy = Server("proxy", "127.0.0.1", PORT + 6, 30)
endpoints = ",".join(each.url for each in members)
proxy.launch(
    [BIN / "etcd", "grpc-proxy", "start", f"--endpoints={endpoints}", f"--listen-addr={proxy.host}:{proxy.port}"]
)
proxy.require(until(lambda: proxy.request("/proxy/metrics").ok, 60), "does not start")
large, other = Writer(proxy), Writer(proxy)


def served(client: Writer, count: int, size: int, wanted: int) -> int:
    return client.served([client.put(b"key", size) for _ in range(count)], wanted, 20)


proxy.require(all(served(other, 9, 30_000, 9) == 9 for _ in range(2)), "does not serve")
leader_first(members)[-1].pause()
rounds = 0
while rounds < 20 and served(large, 3, 1_000_000, 1):
    rounds += 1
medium = served(other, 9, 30_000, 3)
end(rounds == 20 and medium >= 3, f"puts of 1 MB were served in {rounds} of 20 rounds, and then {medium} of 30 kB")
