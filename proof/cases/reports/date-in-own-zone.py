"""--to-time takes the output of date. In the Philippines that says PST for +08:00.

On a machine in that zone it must not be read as -08:00, which is 16 hours later and includes the accident.
"""

import time

from harness import end, sole
from harness.backups import back_up
from harness.processes import run, tool

MANILA = {"TZ": "Asia/Manila", "LC_ALL": "C"}

member = sole()
member.write("a", "sound")
back_up(member)
time.sleep(2)  # date prints whole seconds
moment = run("date", env=MANILA).require().strip()
member.write("a", "spoilt")
back_up(member)
flags = "--store=store", member.endpoints, "--etcd-key=a", "--dry-run", "--show-values", f"--to-time={moment}"
tool("etcdbrctl", "put-back", *flags, env=MANILA).expect(0, "sound")
end(True, "the output of date names the moment")
