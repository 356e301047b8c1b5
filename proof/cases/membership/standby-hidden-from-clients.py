"""Tools that read the member list work as before a standby joined, and ours still find it. No counterpart in etcd.

One that an earlier release has listed with its client URL changes over at its next start. Patroni and Go's clients move
on at its refusal. Nobody adds one where k3s would promote it.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

import json

from harness import BIN, cluster, end, expect, kill, real, run, until
from harness.standbys import Standby

(etcd,), far = cluster(1, program=real(37)), Standby(2)
etcd.write("k3s/apiaddresses")
far.ask_to_join(etcd).expect(1, "k3s runs this cluster")
etcd.delete("k3s/apiaddresses")
far.add_to(etcd)

# A learner with this name publishes what the earlier standbys did.
earlier = {name: value.replace("far2", "far2@standby") for name, value in far.env.items() if name != "BINNACLE_ROLE"}
learner = Standby(2, env=earlier).start()
learner.require(until(lambda: etcd.listing(far).get("clientURLs"), 60), "does not join as a learner")
etcd.binnacle("status").expect(0, "standby far2")
kill(learner)
far.start().follows()
expect("clientURLs" not in etcd.listing(far), etcd.listing(far))

for etcdctl in real(37).with_name("etcdctl"), BIN / "etcdctl":
    for command in "endpoint health", "endpoint status", "endpoint hashkv", "defrag":
        done = run(etcdctl, etcd.endpoints, *command.split(), "--cluster")
        expect(done.ok and far.url not in done.text, done)
etcd.binnacle("status").expect(0, far.url, "standby far2 is at most")
for release in [35, 36, 37] * 12:
    run(real(release).with_name("etcdctl"), f"--endpoints={etcd.url},{far.url}", "put", "a", "b").expect()
answer = json.loads(far.request("/v3/lease/grant", {"TTL": 30}, timeout=10).text)
end(answer.get("code") == 14, f"clients do not see the standby, and one that asks it gets {answer}")
