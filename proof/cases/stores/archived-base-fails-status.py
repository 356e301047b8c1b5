"""With the only full snapshot in Glacier, status fails and names the cause."""

# @Covers(seconds = 33, paths = {"archive/ArchiveHealth"})

from harness import end, sole
from harness.clouds import KEYS, S3, Cloud, error

cloud = Cloud(S3())
member = sole()
member.write()
STORE = "--store=s3://b/p"
cloud.etcdbrctl("snapshot", "--once", member.endpoints, STORE, **KEYS).require()
refusal = error(403, "InvalidObjectState")
cloud.services.insert(0, lambda request: refusal if request.method == "GET" and "/Full-" in request.path else None)
status = cloud.etcdbrctl("status", STORE, **KEYS)
end(not status.ok and "archive tier" in status.out, f"status says: {status.out}")
