"""Production is backed up nightly, is lost, and is restored on another host. Its backup there must succeed at once.

Until someone has said that it is no drill, status must fail and a restore must list both clusters.
"""

# @Covers(seconds = 32, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

import re

from harness import expect, stop
from harness.backups import NIGHTLY, Site, back_up, etcdbrctl, objects, plain_restore_gives

prod, recovery = Site(1, "prod"), Site(3, "recovery")
prod.start().up().mark("old", *NIGHTLY)
stop(prod)
recovery.restore_backup()
recovery.start().up().mark("recovery", *NIGHTLY)
etcdbrctl("status", "--max-age=26h").expect(1)
asked = etcdbrctl("restore", *Site(1, "next").identity()).expect(1)
listed = re.findall(r"timeline \d \(cluster \w+, revision \d+, backed up on \S+ until ", asked)
expect(len(listed) == 2, f"the restore says: {asked}")

etcdbrctl("accept", "--timeline=2").expect()
back_up(recovery, *NIGHTLY)
etcdbrctl("status", "--max-age=26h").expect()
expect(len(objects()) == 2, "other programs would not find the recovery")
plain_restore_gives("recovery")
