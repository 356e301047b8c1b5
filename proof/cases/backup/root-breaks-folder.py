"""`verify` by root on the folder of a service that runs as another user must not stop that service's backups."""

import os

from harness import BIN, SCRATCH, end, run, skip, sole
from harness.backups import STORE, etcdbrctl

AS_NOBODY = ("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups")
if os.getuid() != 0 or not run(*AS_NOBODY, "test", "-x", BIN / "etcdbrctl").ok:
    skip(f"root, and that another user may run {BIN}/etcdbrctl")
member = sole()
member.write("k", "1")
SCRATCH.chmod(0o755)
run("install", "-d", "-m700", "-o65534", "-g65534", "store", "cache").require()
service = ["snapshot", "--once", member.endpoints, STORE, "--snapstore-temp-directory=cache"]
run(*AS_NOBODY, BIN / "etcdbrctl", *service).require()
etcdbrctl("verify", "--snapstore-temp-directory=tmp")
member.write("k", "2")
run(*AS_NOBODY, BIN / "etcdbrctl", *service).expect()
end(True, "the service goes on")
