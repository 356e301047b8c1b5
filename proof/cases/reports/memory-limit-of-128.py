"""Small charts give a member 128 MiB, and probe it with `etcdctl endpoint health` inside that limit.

After 20,000 updates of 2 kB on 2,000 keys, the two must fit. Only memory that the kernel cannot reclaim is counted.
"""

# @Covers(seconds = 20, paths = {"etcd/memory/", "bin/etcd"})

import os

from harness import BIN, Process, during, end, puts, sole

LIMIT = {"BINNACLE_JAVA_OPTS": "-XX:MaxRAM=128m"}
HELD = ("RssAnon", "RssShmem", "VmPTE")
member = sole(env=LIMIT)
for n in range(2000):
    updates = puts((f"/k/{(10 * n + k) % 2000}" for k in range(10)), os.urandom(2000))
    member.expect(member.call("kv/txn", success=updates), f"refuses write {n}")
probe = Process("probe").launch([BIN / "etcdctl", member.endpoints, "--dial-timeout=30s", "endpoint", "health"], LIMIT)
alone = peak = member.mib(*HELD)
for _ in during(90, pause=0.01):
    if probe.exited():
        break
    peak = max(peak, member.mib(*HELD) + probe.mib(*HELD))
probe.expect(probe.child.returncode == 0, "fails")
end(peak < 128, f"the member holds {alone} MiB, and {peak} MiB with its probe")
