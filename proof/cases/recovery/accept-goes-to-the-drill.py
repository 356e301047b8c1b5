"""A drill is being backed up into production's store. Production is lost, and restored on another host.

The operator accepts the next timeline by habit, and then follows the restore's advice. The store must go to the
recovery, never to the drill.
"""

# @Covers(seconds = 26, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

import re

from harness import expect, stop
from harness.backups import Site, back_up, etcdbrctl, plain_restore_gives

prod, drill, recovery = Site(1, "prod"), Site(2, "drill"), Site(3, "recovery")
prod.start().up().mark("production")
drill.restore_backup()
drill.start().up().mark("drill")
stop(prod)
said = recovery.restore_backup("--timeline=1")
recovery.start().up().write("/a", "recovery")

etcdbrctl("accept", "--timeline=2").expect(1)
advice = expect(re.search(r'etcdbrctl (accept[^`"\n]*)', said), f"the restore gives no advice: {said}")
etcdbrctl(*advice[1].split()).expect()
expect("is accepted" in etcdbrctl("status").text, "status does not show the consent")
drill.mark("drill")
back_up(recovery)
etcdbrctl("status").expect()
plain_restore_gives("recovery")
