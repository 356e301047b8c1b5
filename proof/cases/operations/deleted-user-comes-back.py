"""A user is added, and soon afterwards one whose password has leaked is deleted. Only full snapshots hold users.

While the second snapshot waits for its turn, `status` must fail. A service that is stopped must take it first.
"""

# @Covers(seconds = 24, paths = {"etcdbrctl/backup"})

from harness import BIN, Process, end, expect, require, sole, stop, until
from harness.backups import STORE, Site, etcdbrctl

member = sole()
member.insist("auth/user/add", name="leaked", options={"no_password": True})
writer = Process("writer").launch(
    [BIN / "etcdbrctl", "snapshot", member.endpoints, STORE, "--delta-snapshot-period=1s"], {}
)
require(until(lambda: writer.logged("verified that") == 1, 90), "there is no backup")
member.insist("auth/user/add", name="successor", options={"no_password": True})
require(until(lambda: writer.logged("verified that") == 2, 90), "no snapshot follows a change of users")
require(until(lambda: etcdbrctl("status").ok, 60), "status fails although nothing is owed")

member.insist("auth/user/delete", name="leaked")
expect(until(lambda: not etcdbrctl("status").ok, 60), "status is green while the backup has the deleted user")
stop(writer)
site = Site(4, "next")
site.restore_backup()
users = site.start().up().insist("auth/user/list")["users"]
end(users == ["successor"], f"the restore has the users {users}")
