"""A backup of several parts can be restored from a Swift that lists it with the size of its manifest."""

# @Covers(seconds = 35, paths = {"cloud/swift"})

import os

from harness import end, require, sole
from harness.clouds import CephSwift, Cloud

swift = CephSwift()
cloud = Cloud(swift)
member = sole()
for number in range(14):
    member.write(f"k{number}", os.urandom(1_000_000))
STORE = "--store=swift://c/p"
LOGIN = {"OS_APPLICATION_CREDENTIAL_ID": "id", "OS_APPLICATION_CREDENTIAL_SECRET": "secret"}
cloud.etcdbrctl("snapshot", "--once", member.endpoints, STORE, **LOGIN).expect()
require(any("/segments/" in key for key in swift.objects), "the backup has one part")
restore = cloud.etcdbrctl("restore", "--data-dir=restored", STORE, **LOGIN)
end(restore.ok, f"the restore exits with {restore.code}: {restore.err}")
