"""Under a bucket lock of Cloudflare's R2, a backup succeeds, and status says that pruning has freed nothing."""

# @Covers(seconds = 38, paths = {"cloud/s3", "archive/ArchiveHealth"})

from harness import end, require, sole
from harness.clouds import KEYS, S3, Cloud, error

cloud = Cloud(lambda request: error(409, "ObjectLockedByBucketPolicy") if request.method == "DELETE" else None, S3())
member = sole()
STORE = "--store=s3://b/p"
ONE_BASE = "--garbage-collection-policy=LimitBased", "--max-backups=1", "--delta-snapshot-retention-period=0s"
for value in "1", "2":
    member.write("a", value)
    words = "snapshot", "--once", "--full", "--delta-snapshot-period=0s", member.endpoints, STORE, *ONE_BASE
    cloud.etcdbrctl(*words, **KEYS).expect()
require(any(request.method == "DELETE" for request in cloud.requests), "nothing was pruned")
status = cloud.etcdbrctl("status", STORE, **KEYS)
end(status.ok and "yet to delete" in status.out, f"status says: {status.out}")
