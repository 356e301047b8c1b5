"""The disks of all three members pause for 8 s, as on shared storage. Watches must stay open, as they do on etcd.

A member sheds its clients only if the others are a quorum. Here nobody could serve them better.
"""

import time

from harness import BIN, Member, Process, beside, cluster, during, end, require, until


def watches(member: Member, state: str) -> float:
    lines = [line for line in member.page("/metrics").splitlines() if line.startswith(f"grpc_server_{state}_total")]
    return sum(float(line.split()[-1]) for line in lines if '"Watch"' in line)


def watch(member: Member) -> None:
    Process(f"{member.name}-watch").launch([BIN / "etcdctl", member.endpoints, "--dial-timeout=60s", "watch", "a"])
    member.require(until(lambda: watches(member, "started"), 60), "has no watch")


def write() -> None:
    for _ in during(300, pause=0.1):
        three[0].put(timeout=0.2)


three = cluster(3, sync_seconds=0, timeout=30)
for each in three:
    watch(each)
beside(write)
time.sleep(1)
require(not any(watches(each, "handled") for each in three), "a watch ended before the stall")
for each in three:
    each.delay_syncs(60)
time.sleep(8)
for each in three:
    each.delay_syncs(0)
require(all(each.is_healthy_within(90) for each in three), "the cluster did not come back")
cut = sum(watches(each, "handled") > 0 for each in three)
end(cut == 0, f"{cut} of 3 members ended their watch")
