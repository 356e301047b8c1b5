"""Both members of a cluster are removed at the same time, as by two stop hooks.

One call fails, and the last member keeps the data and serves, as it does when the calls come one after the other.
"""

from harness import end, require, until
from harness.overlaps import settled_cluster, together

leader, other = settled_cluster(2)
together(leader, [other], "remove", [{"ID": each.status()["header"]["member_id"]} for each in (other, leader)])
require(until(lambda: leader.exited() or other.exited(), 30), "no member was removed")
leader.expect(until(lambda: leader.put() or other.put(), 30), "does not serve, nor does the other")
end(True, "one member is left, and serves")
