"""A drill runs beside production and its variables, reads a store with authentication, and leaves nothing behind.

With --keep, the printed command reaches the member. It serves nobody who lacks the drill's certificate.
"""

# @Covers(seconds = 24, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

import http.client
import json
import os
import shutil
import signal
import ssl
from pathlib import Path

from harness import BIN, Result, end, expect, run, sole, tool
from harness.backups import STORE, back_up

prod = sole()
prod.write("/a", "backed up")
prod.insist("auth/user/add", 30, name="root", password="secret")
prod.insist("auth/role/add", 30, name="root")
prod.insist("auth/user/grant", 30, user="root", role="root")
prod.insist("auth/enable", 30)
back_up(prod, "--user=root:secret")


def stored() -> dict[Path, bytes]:
    return {file: file.read_bytes() for file in Path("store").rglob("*") if file.is_file()}


def drill(*flags: str) -> Result:
    words = ("drill", STORE, "--snapstore-temp-directory=temp", "--output=json", f"--server={BIN}/etcd", *flags)
    return tool("etcdbrctl", *words, env={"ETCD_DATA_DIR": str(prod.data.absolute())}, seconds=180)


before = stored()
drill().expect(0, '"keys":1,', '"startMillis":')
drill("--server=false").expect(1, "has exited")
expect(not list(Path("temp").iterdir()), "a drill has left files behind")

kept = json.loads(drill("--keep").require())
try:
    read = run("sh", "-c", f'{kept["toReach"]}; "$0" get /a --command-timeout=30s', BIN / "etcdctl")
    trusting = ssl.create_default_context(cafile=f"{kept['directory']}/cert.pem")
    trusting.verify_flags &= ~ssl.VERIFY_X509_STRICT
    stranger = http.client.HTTPSConnection(kept["endpoint"].removeprefix("https://"), context=trusting, timeout=30)
    stranger.connect()
    try:
        stranger.request("GET", "/version")
        served = bool(stranger.getresponse())
    except OSError:
        served = False
finally:
    os.kill(kept["process"], signal.SIGKILL)
    shutil.rmtree(kept["directory"])
read.expect(0, "backed up")
expect(not served, "the member answers a client without its certificate")
expect(not list(Path("temp").iterdir()), "there are files outside the printed directory")
end(stored() == before, "after three drills the store is " + ("unchanged" if stored() == before else "changed"))
