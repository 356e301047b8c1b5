"""OpenStack's etcd3gw gets every event of responses of 10 MB, and the events after them.

It parses each HTTP chunk as JSON, and its watch ends without a word if that fails.
"""

# @Covers(seconds = 11, paths = {"jsonapi/src/main"})

import site
import sysconfig
from typing import Any

from harness import ROOT, end, skip, sole, until

site.addsitedir(sysconfig.get_path("purelib", "venv", {"base": ROOT / ".ci/target/clients"}))
try:
    from etcd3gw.client import Etcd3Client
    from etcd3gw.watch import Watcher
except ModuleNotFoundError:
    skip("etcd3gw; run .ci/install")

member = sole()
client = Etcd3Client(member.host, member.port, api_path="/v3/")
client.session.trust_env = False  # a proxy must not come between
for n in range(10):
    member.write(f"/policy/{n}", bytes(1_000_000))

events: list[Any] = []
watcher = Watcher(client, "/policy/", events.append, range_end="/policy0", start_revision=1, prev_kv=True)
until(lambda: len(events) >= 10, 30)
member.delete("/policy/", "/policy0")  # one response, with all the previous values
member.write("/policy/last")
until(lambda: len(events) >= 21, 30)
watcher.stop()

keys = [event["kv"]["key"].decode() for event in events]
previous = sum(len(event["prev_kv"]["value"]) for event in events if "prev_kv" in event)
end(
    keys == 2 * [f"/policy/{n}" for n in range(10)] + ["/policy/last"] and previous > 10_000_000,
    f"{len(keys)} of 21 events, with {previous} bytes of previous values",
)
