"""Someone tries a restore into a scratch directory, with the member's own flags, and deletes it unstarted.

The sole member is backed up nightly from a container, so each run has another host name. Its next backup must succeed,
and so must a real restore with --accept.
"""

# @Covers(seconds = 31, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

import shutil

from harness import BIN, run, stop
from harness.backups import NIGHTLY, STORE, Site, etcdbrctl, plain_restore_gives


def day(value: str, host: str) -> None:
    prod.write("/a", value)
    container = ["unshare", "-ru", "sh", "-c", f'hostname {host} && exec "$@"', "sh"]
    run(*container, BIN / "etcdbrctl", "snapshot", "--once", "--full", prod.endpoints, STORE, *NIGHTLY).expect()


prod = Site(1, "prod").start().up()
day("one", "job-1")
prod.restore_backup("--data-dir=trial")
shutil.rmtree("trial")
day("two", "job-2")
etcdbrctl("status").expect()

stop(prod)
prod.restore_backup("--accept")
prod.start().up()
day("recovery", "job-3")
plain_restore_gives("recovery")
