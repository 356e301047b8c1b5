"""Volumes are copied into another namespace. The restore that their pods name must make them a cluster of their own."""

import shutil

from harness import end, stop, tool, until
from harness.pods import PEER_PORT, Release, own_node

own_node()
originals, (first, second, *_) = Release("prod", 1, replicas=2).install(), Release("copy", 2, replicas=2).pods
originals[0].write("old", seconds=30)
old_id = originals[0].status()["header"]["cluster_id"]
stop(*originals)
for original, copy in zip(originals, (first, second), strict=True):
    shutil.copytree(original.volume, copy.volume)
first.start()
first.expect(until(lambda: "restore.fromMember" in first.complaint(), 40), "names no restore")
stop(first)

identity = ["--name=etcd-0", "--only-on=etcd-0", f"--peer-urls=http://{first.domain}:{PEER_PORT}"]
tool("binnacle", "recover", f"--data-dir={first.data}", "--once=own", *identity).require()
for each in first, second:
    each.start({"BINNACLE_RESTORE_ID": "own", "BINNACLE_FORBID_FOUNDING": "true"})
second.expect(until(lambda: first.is_ready() and second.is_ready() and second.has("old"), 60), "does not serve")
new_id = first.status()["header"]["cluster_id"]
end(new_id != old_id, f"the copy of cluster {old_id} serves as {new_id}")
