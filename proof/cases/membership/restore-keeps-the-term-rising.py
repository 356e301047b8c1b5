"""The term rises with `etcdbrctl restore`, and again if the same file is restored once more.

A sole member that is restored at its old address has its old cluster id, for which Patroni accepts no lower raft_term.
No counterpart in etcd.
"""

from itertools import pairwise

from harness import cluster, end, kill, require, tool, until, wipe

(member,) = cluster(1)
member.save("saved")
kill(member)
seen = [member.require(until(member.start().put, 60), "does not serve")]  # a term that the file does not know of
for _ in range(2):
    wipe(member)
    tool("etcdbrctl", "restore", "--snapshot-file=saved", *member.identity()).require()
    seen.append(member.require(until(member.start().put, 60), "does not serve"))
require(len({each["header"]["cluster_id"] for each in seen}) == 1, "the cluster id has changed")
terms = [int(each["header"]["raft_term"]) for each in seen]
end(all(old < new for old, new in pairwise(terms)), f"the terms under one cluster id: {terms}")
