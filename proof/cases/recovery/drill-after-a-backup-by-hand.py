"""Production is backed up by single runs. A drill is restored from the last one, and backed up into the same store.

Both must be backed up, each must find its own keys, and status must fail until the drill is dropped.
"""

# @Covers(seconds = 30, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

from harness import expect
from harness.backups import Site, back_up, etcdbrctl, objects, plain_restore_gives

prod, drill = Site(1, "production"), Site(2, "drill")
prod.start().up().mark("production")
drill.restore_backup()
drill.start().up().mark("drill")
expect(len(objects()) == 1, "other programs would find the drill")
for site in prod, drill:
    site.write("/a", "a mistake")
    etcdbrctl("put-back", site.endpoints, "--etcd-key=/a", "--latest", "--yes").expect()
    expect(site.get("/a") == site.name, f"{site.name} got the value of the other")
back_up(prod)
back_up(drill)
etcdbrctl("status").expect(1)
etcdbrctl("prune", "--drop-timeline=2").expect()
etcdbrctl("status").expect()
plain_restore_gives("production")
