"""Once `verify` has found the newest state unrestorable, one of an earlier moment must not turn `status` green."""

# @Covers(seconds = 36, paths = {"tools/etcdbrctl/src/main", "tools/toolkit/src/main", "engine/archive/src/main",
#     "harness/backups"})

from harness import end, require, sole
from harness.backups import back_up, etcdbrctl, objects

member = sole()
for value in "2", "3":
    member.write("k", value)
    back_up(member, "--schedule=@every 1h")
for delta in objects("Incr-*"):
    with delta.open("r+b") as file:
        file.seek(40)
        file.write(b"XXXX")
require(not etcdbrctl("verify").ok, "verify misses the damage")
etcdbrctl("verify", "--to-revision=2")
status = etcdbrctl("status")
end(not status.ok, f"status exits with {status.code}, and the only delta is known to be damaged")
