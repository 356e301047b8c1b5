"""The term rises with a recovery, and again if the same files are recovered once more.

Patroni (since 4.0.6) remembers the highest raft_term of a cluster id, and refuses every answer with a lower one. On
etcd this case uses --force-new-cluster, once.
"""

# @Covers(seconds = 27, paths = {"cli/recover/"})

from itertools import pairwise

from harness import BIN, Json, cluster, end, kill, leader_first, require, run, tool, until, wipe


def header() -> Json:
    return dict(m1.require(until(m1.put, 60), "does not serve")["header"])


def hand_over() -> bool:
    leader, follower = leader_first(two)
    leader.call("maintenance/transfer-leadership", targetID=follower.status().get("header", {}).get("member_id"))
    return int(header()["raft_term"]) >= 5


m1, m2 = two = cluster(2, "--heartbeat-interval=300", "--election-timeout=3000")
require(until(hand_over, 120), "the leader does not change")
seen = [header()]
kill(m1, m2)
m1.data.rename("survivor")
is_ours = (BIN / "binnacle").exists()
for _ in range(2 if is_ours else 1):
    run("cp", "-a", "survivor", m1.data).require()
    if is_ours:
        tool("binnacle", "recover", f"--data-dir={m1.data}", "--lost=m2").require()
    m1.start(*([] if is_ours else ["--force-new-cluster"]))
    seen.append(header())
    wipe(m1)
require(len({each["cluster_id"] for each in seen}) == 1, "the cluster id has changed")
terms = [int(each["raft_term"]) for each in seen]
end(all(old < new for old, new in pairwise(terms)), f"the terms under one cluster id: {terms}")
