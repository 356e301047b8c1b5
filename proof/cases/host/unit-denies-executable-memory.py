"""etcd runs in a systemd unit with MemoryDenyWriteExecute=yes. A JVM cannot, so the member must name that setting.

The kernel's switch is set here as systemd sets it, and the member inherits it.
"""

# @Covers(seconds = 1, paths = {"bin/.jdk", "bin/.host"})

import ctypes

from harness import Member, end, skip

PR_SET_MDWE, PR_MDWE_REFUSE_EXEC_GAIN = 65, 1
if ctypes.CDLL(None).prctl(PR_SET_MDWE, PR_MDWE_REFUSE_EXEC_GAIN, 0, 0, 0) < 0:
    skip("Linux 6.3")
member = Member(1).start()
end(member.comes_up() or member.logged("MemoryDenyWriteExecute"), member.log().splitlines()[-1])
