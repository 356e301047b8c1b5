"""In mode full, a member loses its volume and rejoins. It loses it again while it loads the leader's database.

It must rejoin once more, and put no empty directories aside. It does not apply to real etcd, which has no rejoin.
"""

# @Covers(seconds = 66, paths = {"member/safety/guard", "autopilot/membership"})

import time

from harness import FULL, broken, cluster, end, expect, memory, puts, until, wipe
from harness.standbys import SHORT_LOG

m1, _, m3 = cluster(3, *SHORT_LOG, "--max-txn-ops=1000", env=FULL | memory(512), timeout=20)
wipe(m3)
for part in range(40):
    m1.insist("kv/txn", 60, success=puts(f"/k/{n}/{part}" for n in range(1000)))
for _attempt in range(3):
    m3.start().require(until(lambda: m3.logged("applying snapshot"), 120, pause=0.005), "gets no database")
    time.sleep(0.04)  # nothing shows that its acknowledgement has left
    wipe(m3)
    m1.write(seconds=60)  # whatever the member has proposed is applied before this
    if not m1.listing(m3).get("clientURLs"):
        break
else:
    broken("the member always published itself too soon")

m3.start()
until(lambda: m3.exited() or list(m3.data.glob("quarantine-*/member/wal"))[1:] or m3.request("/health").ok, 120)
aside = [each.name for each in m3.data.glob("quarantine-*")]
expect(not aside, f"it has put aside {aside}")
m3.expect(m3.is_healthy_within(30), "does not serve")
end(True, "the member serves again, and has put nothing aside")
