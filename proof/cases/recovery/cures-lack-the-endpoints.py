"""A command with a copy button must reach the cluster that the page shows, as those of `binnacle doctor` do.

Without --endpoints, `etcdctl compaction` fails, or compacts whichever member is local. The case runs no such command.
"""

# @Covers(seconds = 7, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

import json
import re

from harness import end, require, sole, until
from harness.console import Console

member = sole()
member.write("/a")
member.insist("maintenance/alarm", action="ACTIVATE", alarm="NOSPACE", memberID=member.status()["header"]["member_id"])
console = Console(member.endpoints)
found = until(lambda: re.findall(r'etcdctl (?:compaction|defrag)[^"]*', json.dumps(console.ask("cluster"))), 60)
cures = require(found, "the page offers no cure")
end(all(member.url in cure for cure in cures), f"the page offers {set(cures)}")
