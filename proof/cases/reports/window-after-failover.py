"""The leader dies while a follower forwards writes. Under the next leader, a write must not wait for the lost ones."""

import time

from harness import beside, cluster, end, kill, leader_first, require, until

SETTINGS = {"BINNACLE_AUTOPILOT_ACTIONS": "hold-writes=on", "BINNACLE_JAVA_OPTS": "-XX:ActiveProcessorCount=2"}
timed_out: list[str] = []


def write(key: str) -> None:
    if not follower.put(key):
        timed_out.append(key)


leader, follower, other = leader_first(cluster(3, env=SETTINGS, timeout=30))
follower.insist("lease/grant", TTL=600)
time.sleep(1.2)  # for the autopilot to see the lease
follower.put("warm")
kill(leader)
for n in range(64):
    beside(write, f"k{n}")
require(until(lambda: follower.leads() or other.leads(), 5, pause=0.1) and not timed_out, "no new leader in time")
began = time.monotonic()
done = follower.put("new")
took = time.monotonic() - began
end(done and not timed_out, f"a new put took {took:.1f} s; {len(timed_out)} lost writes had timed out by then")
