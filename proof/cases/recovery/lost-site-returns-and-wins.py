"""Site A fails just after a write that its backup has not stored. B is restored and backed up, but not yet accepted.

A reboots, and its backup stores that last write. Status must fail and a restore must ask, until a person has ruled.
"""

# @Covers(seconds = 68, paths = {"tools/etcdbrctl/src/main", "engine/archive/src/main"})

from harness import expect, kill, stop
from harness.backups import Site, back_up, etcdbrctl, plain_restore_gives

a, b = Site(1, "a"), Site(2, "b")
a.start().up().mark("before the outage")
a.write("/last", "x")
kill(a)
b.restore_backup()
b.start().up().mark("written at B")
back_up(a.start().up())
stop(a, b)

expect(not etcdbrctl("status").ok, "status is green, though nobody has ruled")
etcdbrctl("restore", *Site(4, "next").identity()).expect(1, "--timeline")
etcdbrctl("accept", "--timeline=2").expect()
plain_restore_gives("written at B")
