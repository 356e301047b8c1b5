"""With default retention, a moment seconds before the newest full snapshot can still be restored by its time.

An accident at 02:58 is noticed after 03:00.
"""

# @Covers(seconds = 36, paths = {"tools/etcdbrctl/src/main", "tools/toolkit/src/main", "engine/archive/src/main",
#     "harness/backups"})

import re
import time

from harness import end, expect, sole
from harness.backups import back_up, etcdbrctl

member = sole()
for value in "old", "good":
    member.write("a", value)
    back_up(member)
time.sleep(1)
moment = time.strftime("%FT%TZ", time.gmtime())
time.sleep(1)
member.write("a", "accident")
back_up(member, "--schedule=@every 1s")  # stands for the full hour
plan = etcdbrctl("restore", "--dry-run", f"--to-time={moment}").expect()
expect(re.search(r"(?m)^revision +3$", plan), f"the moment is gone: {plan}")
end(True, "the moment before the newest full snapshot can be restored")
