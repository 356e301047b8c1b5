"""`verify` by root on the folder of a service that runs as another user must not stop that service's backups."""

import os

from harness import BIN, SCRATCH, end, run, skip, sole
from harness.backups import STORE, etcdbrctl
from harness.case import restart_under

AS_NOBODY = ("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
PROGRAM = f"/mnt/{BIN.resolve().name}/etcdbrctl"  # the way to the checkout may be closed to other users
if os.getuid() != 0 or not run("unshare", "--mount", "true").ok:
    skip("root, and its own mounts")
restart_under("unshare", "--mount")
run("mount", "--bind", "-o", "ro", BIN.resolve().parent, "/mnt").require()
if not run(*AS_NOBODY, "test", "-x", PROGRAM).ok:
    skip(f"that another user may read {BIN}")
member = sole()
member.write("k", "1")
SCRATCH.chmod(0o755)
run("install", "-d", "-m700", "-o65534", "-g65534", "store", "cache").require()
service = ["snapshot", "--once", member.endpoints, STORE, "--snapstore-temp-directory=cache"]
run(*AS_NOBODY, PROGRAM, *service).require()
etcdbrctl("verify", "--snapstore-temp-directory=tmp")
member.write("k", "2")
run(*AS_NOBODY, PROGRAM, *service).expect()
end(True, "the service goes on")
