"""After SIGTERM etcd ends by that signal, which systemd takes for a clean end.

Exit code 143 makes a unit "failed" unless it has SuccessExitStatus=143, and no published unit of etcd has that.
"""

import signal

from harness import end, sole, stop

member = sole()
stop(member, seconds=20)
end(member.child.returncode in (0, -signal.SIGTERM), f"the member ends with status {member.child.returncode}")
