"""A new cluster of one, with another name and another token, starts at the address of another cluster's dead member.

That cluster still dials there. The new member has lost nothing, and must serve.
"""

from harness import Member, cluster, end, until, wipe

wipe(cluster(3)[2])
new = Member(3, "--initial-cluster-token=another", name="other").start()
new.expect(until(lambda: new.exited() or new.put(), 30) and not until(new.exited, 3), "does not serve")
end(True, "it serves")
