"""One more backup by hand, without retention flags, must not delete what the regular runs keep with --keep-window."""

# @Covers(seconds = 36, paths = {"tools/etcdbrctl/src/main", "tools/toolkit/src/main", "engine/archive/src/main",
#     "harness/backups"})

import time

from harness import end, sole
from harness.backups import back_up, etcdbrctl

WINDOW = "--keep-window=72h"
member = sole()
back_up(member, WINDOW)
wanted, _, last = (member.write("k", value) for value in ("wanted", "accident", "later"))
back_up(member, WINDOW)
member.insist("kv/compaction", revision=last)
time.sleep(1)  # for a full snapshot to be due
back_up(member, WINDOW, "--schedule=@every 1s")
etcdbrctl("verify", "--level=records", f"--to-revision={wanted}").require()
back_up(member)
etcdbrctl("verify", "--level=records", f"--to-revision={wanted}").expect()
end(True, f"revision {wanted} can still be restored")
