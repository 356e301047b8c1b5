"""After a disaster one member is started with --force-new-cluster, and two others are added.

The first is not restarted. It hangs for a while, and gets a snapshot. Its index is 60% full, so it reopens. It must
follow the others again, as etcd does: all three still run, and it has every acknowledged put.
"""

import threading
import time

from harness import EXISTING, beside, end, expect, kill, members, memory, puts, serving, until

SHORT_LOG = ("--snapshot-count=20", "--snapshot-catchup-entries=20")  # this only saves time
TIMEOUTS = ("--heartbeat-interval=300", "--election-timeout=3000")
acknowledged, is_back = 0, threading.Event()


def count() -> None:
    global acknowledged
    while not is_back.wait(0.2):
        if m2.put("counter", str(acknowledged + 1)):
            acknowledged += 1


m1, m2, m3 = members(3, "--max-txn-ops=1000", *SHORT_LOG, *TIMEOUTS, env=memory(128))
serving(m1.start(cluster=[m1]))
for part in range(34):  # 15 of the 25 MiB that the index may take
    m1.insist("kv/txn", 60, success=puts(f"/k/{part}/{n}/".ljust(400, "x") for n in range(1000)))
kill(m1)
serving(m1.start("--force-new-cluster", cluster=[m1]))
m1.add(m2, seconds=60)
serving(m2.start(EXISTING, cluster=[m1, m2]))
m1.add(m3, seconds=60)
serving(m3.start(EXISTING))

m1.pause()
for size in [400_000] * 15 + [1] * 60:
    m2.write("while-away", "v" * size, seconds=60)
m1.resume()
writer = beside(count)
m1.require(until(lambda: m1.logged("applying snapshot") and m1.put(), 120), "did not come back")
time.sleep(10)  # for the members to part, if they do
is_back.set()
writer.join()
kept = int(m1.get("counter") or 0)
for each in m2, m3:
    each.expect(not each.exited(), "has ended")
expect(len(m1.members()) == 3, f"m1 lists {len(m1.members())} of 3 members")
end(kept >= acknowledged, f"m1 has {kept} of {acknowledged} acknowledged puts")
