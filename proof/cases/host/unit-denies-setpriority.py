"""Hardened units often have SystemCallFilter=~@resources, and systemd then kills a service that calls setpriority.

etcd never calls it. The same filter is set here for that call, on two processors, and the member inherits it.
"""

# @Covers(seconds = 11, paths = {"io/CallFilter", "io/ThreadPriority"})

import ctypes
import os
import platform
import struct

from harness import Member, end, skip

LOAD_NUMBER, JUMP_IF_EQUAL, RETURN, KILL, ALLOW = 0x20, 0x15, 0x06, 0x80000000, 0x7FFF0000
PR_SET_NO_NEW_PRIVS, PR_SET_SECCOMP, MODE_FILTER = 38, 22, 2

setpriority = {"x86_64": 141, "aarch64": 140}.get(platform.machine()) or skip("an x86 or Arm processor")
os.sched_setaffinity(0, sorted(os.sched_getaffinity(0))[:2])
steps = [(LOAD_NUMBER, 0, 0, 0), (JUMP_IF_EQUAL, 0, 1, setpriority), (RETURN, 0, 0, KILL), (RETURN, 0, 0, ALLOW)]
code = ctypes.create_string_buffer(b"".join(struct.pack("HBBI", *step) for step in steps))
program = struct.pack("HP", len(steps), ctypes.addressof(code))
prctl = ctypes.CDLL(None).prctl
if prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) or prctl(PR_SET_SECCOMP, MODE_FILTER, program, 0, 0):
    skip("seccomp")

member = Member(1, env={"INVOCATION_ID": "0" * 32, "BINNACLE_AOT": "off"}, timeout=30).start()
member.expect(member.comes_up(), "does not start")
end(bool(member.put()), "the member serves under the filter")
