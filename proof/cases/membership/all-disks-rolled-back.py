"""All three machines go back to disk snapshots that were taken some seconds apart, as a nightly job takes them.

etcd starts, elects a member with a newer log, and serves.
"""

# @Covers(seconds = 35, paths = {"safety/guard/"})

import time

from harness import cluster, end, kill, until

m1, m2, m3 = three = cluster(3)
m1.write("before")
for each, seconds in (m1, 3), (m2, 6), (m3, 6):
    m1.keep_writing(seconds)
    each.snapshot_disk()
kill(*three)
for each in m3, m2, m1:
    each.roll_back_disk()
    each.start()
m2.expect(until(lambda: any(each.put() and each.has("before") for each in three), 30), "and the others do not serve")
time.sleep(3)  # a member may yet exit
m2.expect(any(each.put() for each in three), "and the others serve no more")
end(True, "the cluster serves")
