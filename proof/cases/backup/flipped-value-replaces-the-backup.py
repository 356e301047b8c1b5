"""A sole etcd, whose pages have no checksums, gets a flipped bit in a value. Its hash then matches its own snapshot.

The backup must keep its good copy and fail `status`, until the key has been written anew.
"""

from harness import end, expect, real, sole, stop
from harness.backups import Site, back_up, etcdbrctl

member = sole(program=real(37))
member.write("/a", "balance=1")
back_up(member)
member.write("/b", "stored as a delta")
back_up(member)
stop(member)
member.alter_database(b"balance=1", b"balance=9")
member.start().up()

taken = etcdbrctl("snapshot", "--once", "--full", member.endpoints)
expect(not taken.ok, "the damaged snapshot was taken without an error")
etcdbrctl("verify")
expect(not etcdbrctl("status").ok, "status is green")
site = Site(4, "next")
site.restore_backup()
found = site.start().up().get("/a")
expect(found == "balance=1", f"the restore has {found}")

member.write("/a", "balance=1")
back_up(member, "--full")
status = etcdbrctl("status")
end(status.ok, f"the restore has {found}, and after the key's repair status exits with {status.code}")
