"""The leader is stopped while a follower pauses for about a second, as in a collection or just after its start.

Twenty puts wait in that follower's sockets. The cluster has a quorum all the time, so none may fail. etcd fails them.
"""

# @Covers(seconds = 17, paths = {"member/replication/cluster"})

import json

from harness import b64, cluster, end, leader_first, until
from harness.servers import exchange

leader, slow, _ = leader_first(cluster(3, "--election-timeout=5000", timeout=40))
put = {"key": b64("k")}
clients = [slow.connect() for _ in range(20)]
for each in clients:
    exchange(each, "/v3/kv/put", put)

slow.pause()
for each in clients:
    each.request("POST", "/v3/kv/put", json.dumps(put))
leader.put()  # the other follower becomes the heir
leader.child.terminate()
leader.expect(until(lambda: leader.logged("transfer finished"), 90, pause=0.05), "does not hand over")
until(leader.exited, 1, pause=0.02)
slow.resume()
answers = [each.getresponse() for each in clients]
failed = [json.load(answer)["message"] for answer in answers if answer.status != 200]
end(not failed, f"{len(failed)} of 20 puts failed {set(failed) or ''}")
