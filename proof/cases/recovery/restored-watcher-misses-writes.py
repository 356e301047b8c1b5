"""A watcher that resumes after a restore with default flags is told to list again, in any store.

It asks for the revision after the last that it saw. If the revision went back, as it does with `etcdutl`, the watcher
would get neither the later writes nor an error.
"""

# @Covers(seconds = 25, paths = {"engine/restore/src/main", "toolkit/restore"})

import http.client
import json

from harness import b64, end, kill
from harness.backups import Site, back_up

prod = Site(1, "prod").start().up()
for value in "good", "bad", "worse":
    prod.write("/config", value)
seen = 4
back_up(prod)
kill(prod)
prod.restore_backup("--to-revision=2", "--accept")
prod.start().up()

watcher = http.client.HTTPConnection("127.0.0.1", prod.port, timeout=30)
watcher.request(
    "POST", "/v3/watch", json.dumps({"create_request": {"key": b64("/config"), "start_revision": seen + 1}})
)
stream = watcher.getresponse()
stream.readline()
prod.write("/config", "new")
try:
    heard = json.loads(stream.readline())["result"]
except TimeoutError:
    end(False, "after a write, the watcher has neither an event nor an error")
end(int(heard.get("compact_revision", 0)) > seen, f"the watcher hears {heard}")
