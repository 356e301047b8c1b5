"""In mode full, a host is emptied to found a new cluster: it names only itself, and has a new token.

The old cluster still runs on the other hosts. The member must not join it and serve its keys.
"""

from harness import FULL, cluster, end, expect, until, wipe

m1, _, m3 = cluster(3, env=FULL)
m1.write("old")
wipe(m3)
m3.start("--initial-cluster-token=another", cluster=[m3])
m3.require(until(lambda: m3.exited() or m3.put(), 40), "neither serves nor exits")
expect(m3.exited() or not until(lambda: m3.has("old"), 3), "despite its new token, m3 serves the old cluster's keys")
end(True, "it stays out of the old cluster")
