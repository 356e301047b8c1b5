"""A leader answers the renewal that an etcd follower forwards without asking a quorum, as etcd's leader does.

etcd forwards one at a time, so a further round trip for each lets leases expire. The case posts what etcd posts, while
the leader's peers are frozen.
"""

# @Covers(seconds = 20, paths = {"cluster/LeaseHttp", "cluster/LeaderLeases"})

from http.client import HTTPConnection

from harness import cluster, end, leader_first, require
from harness.members import SLOW_ELECTIONS

LEASE_7 = b"\x08\x07"
TTL_60 = b"\x18\x3c"

leader, *others = leader_first(cluster(3, *SLOW_ELECTIONS))
leader.insist("lease/grant", ID=7, TTL=60)
require(leader.put("/after-the-grant"), "the cluster takes no write")
for each in others:
    each.pause()
peer = HTTPConnection("127.0.0.1", leader.peer_port, timeout=30)
peer.request("POST", "/leases", LEASE_7, {"Content-Type": "application/protobuf"})
answer = peer.getresponse()
body = answer.read()
for each in others:
    each.resume()
end(answer.status == 200 and body.endswith(TTL_60), f"the leader alone answers {answer.status}, {body!r}")
