"""A leader that cannot reach a quorum reports no lease as renewed, since a successor may have revoked it.

Its peers are frozen here, which it cannot tell from a cut line. etcd fails this.
"""

from harness import cluster, end, leader_first, require
from harness.members import SLOW_ELECTIONS

leader, *others = leader_first(cluster(3, *SLOW_ELECTIONS))
lease = leader.insist("lease/grant", TTL=60)["ID"]


def renewed_for(seconds: float) -> str:
    return str(leader.call("lease/keepalive", seconds, ID=lease).get("result", {}).get("TTL", ""))


require(renewed_for(30) == "60", "the lease is not renewed")
for each in others:
    each.pause()
alone = renewed_for(2)
for each in others:
    each.resume()
again = renewed_for(30)
end(not alone and again == "60", f"the lease got {alone!r} s from the leader alone, and {again!r} s with its peers")
