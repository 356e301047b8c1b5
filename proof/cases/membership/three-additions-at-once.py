"""Three healthy members are asked to add three voters at the same time, and none of those has started.

The cluster keeps serving, since --strict-reconfig-check (the default) allows no change that costs the quorum.
"""

from harness import PORT, end, require, until
from harness.overlaps import settled_cluster, together

leader, *followers = settled_cluster(3)
added = together(leader, followers, "add", [{"peerURLs": [f"http://127.0.0.1:{PORT + n}"]} for n in (6, 7, 8)])
require(added, "no member was added")
leader.expect(until(leader.put, 30), f"serves no more after {added} of 3 were added")
end(True, f"{added} of 3 were added, and the cluster serves")
