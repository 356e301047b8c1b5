"""With the only full snapshot in Glacier, the next backup takes a new one.

After a compaction, only the archived one could show that the cluster is the same, so a person must confirm that.
"""

# @Covers(seconds = 15, paths = {"archive/ArchiveHealth", "archive/Upload", "harness/clouds"})

from harness import end, expect, sole
from harness.clouds import KEYS, S3, Cloud, error

bucket = S3()
cold: set[str] = set()
refusal = error(403, "InvalidObjectState")
cloud = Cloud(lambda request: refusal if request.method == "GET" and request.path in cold else None, bucket)
member = sole()
member.write()
STORE = "--store=s3://b/p"
cloud.etcdbrctl("snapshot", "--once", member.endpoints, STORE, **KEYS).require()

for compacted in False, True:
    cold.update(f"/b/{key}" for key in bucket.objects if "/Full-" in key)
    if compacted:
        member.write("b", "1")
        member.write("b", "2")
        member.compact()
    backup = cloud.etcdbrctl("snapshot", "--once", member.endpoints, STORE, **KEYS)
    status = cloud.etcdbrctl("status", STORE, **KEYS)
    cured = "etcdbrctl accept --timeline 2" in status.out if compacted else status.ok
    expect(cured, f"the next backup says: {backup.err}, and then status: {status.out}")
end(True, "each archived snapshot was replaced")
