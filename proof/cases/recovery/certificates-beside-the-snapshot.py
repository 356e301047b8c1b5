"""A nightly job saves a snapshot, and then the certificates as pki.tar.xz beside it. put-back must use the snapshot.

The archive holds no other. Its size does not tell that: here it is the larger file.
"""

# @Covers(seconds = 8, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

import base64
import os
import tarfile
from pathlib import Path

from harness import end, sole

member, snapshot = sole(), Path("night/etcd.db")
member.write("/config/a", "kept")
snapshot.parent.mkdir()
member.save(snapshot)
Path("ca.crt").write_bytes(base64.encodebytes(os.urandom(2 * snapshot.stat().st_size)))
with tarfile.open("night/pki.tar.xz", "w:xz") as archive:
    archive.add("ca.crt")
member.delete("/config/a")
member.compact()
member.binnacle("put-back", "--snapshot=night", "--prefix=/config/", "--yes").expect()
end(member.get("/config/a") == "kept", f'the key is "{member.get("/config/a")}"')
