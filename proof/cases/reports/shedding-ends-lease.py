"""One follower's disk stalls for 18 s. A client with only that endpoint keeps a lease of 10 s alive.

That needs no disk, so the lease and its key must survive.
"""

from harness import BIN, Process, cluster, end, leader_first, until

leader, stalled, _ = leader_first(cluster(3, sync_seconds=0))
lease = leader.insist("lease/grant", TTL=10)["ID"]
leader.write("lock", "held", lease=lease)
renew = ["--dial-timeout=60s", "lease", "keep-alive", f"{int(lease):x}"]
holder = Process("holder").launch([BIN / "etcdctl", stalled.endpoints, *renew])
before = holder.require(until(lambda: holder.logged("keepalived"), 8), "does not renew the lease")
stalled.delay_syncs(60)
leader.keep_writing(18, pause=0.2)
renewals = holder.logged("keepalived") - before
stalled.delay_syncs(0)
kept = leader.get("lock")
end(kept, f"the key is {'kept' if kept else 'gone'}, after {renewals} renewals in the stall")
