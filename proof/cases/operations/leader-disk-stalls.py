"""The disk of the leader of three stalls, and later recovers. etcd fails this case.

The member fails /readyz but not yet /livez, a client that knows all three is never kept waiting, and the member serves
again without a restart.
"""

# @Covers(seconds = 27, paths = {"member/replication/raftlog", "member/state/health"})

from harness import cluster, end, expect, leader_first, tool, until

three = cluster(3, sync_seconds=0, env={"BINNACLE_AUTOPILOT_ACTIONS": "shed-clients=on"})
endpoints = "--endpoints=" + ",".join(each.url for each in three)
leader = leader_first(three)[0]

leader.delay_syncs(3600)
leader.put(timeout=1)
refuses = until(lambda: '"code":14' in leader.request("/v3/kv/put", {"key": "aw=="}, timeout=1).text, 20)
expect(refuses, "the member keeps its clients waiting")
for path, status in ("/readyz", 503), ("/livez", 200):
    answer = leader.request(path)
    expect(answer.status == status, f"{path} answers {answer}")
for value in "123456":
    tool("etcdctl", endpoints, "--command-timeout=20s", "put", "k", value).expect()

leader.delay_syncs(0)
leader.expect(until(lambda: leader.request("/readyz").ok, 30), "does not come back")
expect(leader.etcdctl("get", "k", "--print-value-only").out == "6\n", "the member lacks the last put")
end(True, "clients went elsewhere, and came back")
