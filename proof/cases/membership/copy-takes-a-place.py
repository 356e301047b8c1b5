"""A pod's volume is copied into another namespace, as Velero does (velero-io/velero#6328).

Then the original pod is down for a while, as in a node drain. The copy must not take its place in the original cluster.
etcd is no safer: it takes the copy's writes too, and the real member then panics. But a pod knows its own name.
"""

import shutil

from harness import end, expect, stop, until
from harness.pods import Release, own_node

own_node()
(first, _, original), copy = Release("prod", 1, replicas=3).install(), Release("copy", 2, replicas=3).pods[2]
stop(original)
shutil.copytree(original.volume, copy.volume)
copy.start()
moved = until(lambda: [url for each in first.members() for url in each["peerURLs"] if ".copy." in url], 40)
expect(not moved, f"the original cluster lists {moved}")
expect(not (copy.put("of-the-copy") and first.has("of-the-copy")), "the original cluster takes writes through the copy")
end(True, "the copy stays out")
