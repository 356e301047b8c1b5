"""A password was revoked. Later a key is deleted where neither the backups nor the cluster's history show it.

That is before a compaction, and in a restored cluster that has no backup yet. --before-deletion must not take the
revocation for that accident.
"""

# @Covers(seconds = 16, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

from harness import end, stop
from harness.backups import Site, back_up, etcdbrctl

KEY = "/app/password"
prod = Site(1, "prod").start().up()
undo = ("put-back", prod.endpoints, "--prefix=/app/", "--before-deletion", "--yes")
prod.write(KEY, "revoked")
back_up(prod)
prod.delete(KEY)
back_up(prod)
prod.write(KEY, "current")
prod.delete(KEY)
prod.compact()
etcdbrctl(*undo).expect(1, "--deletion 3")

stop(prod)
prod.restore_backup()
prod.start().up()
etcdbrctl(*undo).expect(1)
end(prod.get(KEY) == "", f'the password is "{prod.get(KEY)}"')
