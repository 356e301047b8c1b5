"""With the only full snapshot in Glacier, status fails, and the next backup takes a new one."""

from harness import end, expect, sole
from harness.clouds import KEYS, S3, Cloud, error

bucket = S3()
cloud = Cloud(bucket)
member = sole()
member.write()
STORE = "--store=s3://b/p"
cloud.etcdbrctl("snapshot", "--once", member.endpoints, STORE, **KEYS).require()
cold = {f"/b/{key}" for key in bucket.objects if "/Full-" in key}
refusal = error(403, "InvalidObjectState")
cloud.services.insert(0, lambda request: refusal if request.method == "GET" and request.path in cold else None)

status = cloud.etcdbrctl("status", STORE, **KEYS)
expect(not status.ok and "archive tier" in status.out, f"status says: {status.out}")
cloud.etcdbrctl("snapshot", "--once", member.endpoints, STORE, **KEYS)
status = cloud.etcdbrctl("status", STORE, **KEYS)
end(status.ok, f"after the next backup, status says: {status.out}")
