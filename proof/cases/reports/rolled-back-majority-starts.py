"""All three machines go back to their disk snapshots, which were taken one after the other while the cluster ran.

That is how a failed upgrade is undone on a hypervisor, and how volume snapshots come back. etcd elects the newest log
and serves.
"""

import time

from harness import cluster, end, kill

three = cluster(3, timeout=30)
for each in three:
    for n in range(30):
        three[0].put(f"/k/{each.name}/{n}")
        time.sleep(0.2)
    each.snapshot_disk()
kill(*three)
for each in three:
    each.roll_back_disk()
*older, newest = three
newest.start()
for each in older:  # one at a time, so that they cannot elect each other
    each.expect(each.start().is_healthy_within(90), "does not serve")
end(True, "the cluster serves from the newest snapshot")
