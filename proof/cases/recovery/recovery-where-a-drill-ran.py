"""A pod that recovers production on the volume of an old drill must get production's keys.

The drill was backed up into the same store, so a pod on an empty volume waits until a person has ruled. Also, a cluster
that is restored without the journal must be backed up again.
"""

# @Covers(seconds = 42, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

import re
import shutil

from harness import expect, stop
from harness.backups import Site, etcdbrctl, plain_restore_gives

prod, site = Site(1, "prod"), Site(3, "site")
prod.start().up().mark("production")
site.restore_backup()
site.start().up().mark("drill")
stop(site)
prod.mark("production")
stop(prod)

pod = [flag for flag in site.identity() if not flag.startswith("--initial-cluster")] + ["--only-on=site"]
etcdbrctl("restore", *pod, "--once=again").expect(0, "timeline 2")
etcdbrctl("restore", *pod, "--once=fresh", "--data-dir=fresh").expect(1, "--timeline")
etcdbrctl("accept", "--timeline=1").expect()
said = etcdbrctl("restore", *pod, "--once=real", "--accept").expect()
expect(re.search(r"(?m)^timeline +1$", said), "the recovery has the drill's keys")

shutil.rmtree("store/binnacle/branches")
prod.restore_backup("--ignore-journal", "--mark-compacted")
prod.start().up().mark("recovery")
etcdbrctl("accept", "--timeline=3", f"--cluster={int(prod.status()['header']['cluster_id']):x}").expect()
plain_restore_gives("recovery")
