"""A sole member loses its disk and comes back empty under its old id, so its backup is refused.

A heartbeat carries it past the old revision, and it is compacted. It must stay refused, although its clients began with
the same writes as before, and a restore must give the lost data.
"""

# @Covers(seconds = 45, paths = {"tools/etcdbrctl/src/main", "engine/archive/src/main"})

import shutil

from harness import stop
from harness.backups import Site, etcdbrctl, plain_restore_gives


def begin() -> None:
    prod.start().up().write("/version", "1")
    prod.write("/heartbeat", "up")


prod = Site(1, "prod")
begin()
prod.mark("precious")
stop(prod)
shutil.rmtree(prod.data)
begin()
etcdbrctl("snapshot", "--once", prod.endpoints).expect(1, "went back")

for _ in range(5):
    prod.write("/heartbeat", "up")
prod.compact()
etcdbrctl("snapshot", "--once", prod.endpoints).expect(1, "are not the stored ones")
plain_restore_gives("precious")
