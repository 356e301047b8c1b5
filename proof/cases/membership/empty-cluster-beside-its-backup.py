"""A release with a backup.store loses all its volumes. It must wait for a restore, and not serve an empty cluster.

Beside an empty store it must found one, also if that store cannot be read at first. A pod that has a cluster to join
must not wait for the store. No counterpart in etcd.
"""

# @Covers(seconds = 20, paths = {"initialize/FoundingCommand", "kubernetes/ApiServer", "harness/pods"})

import shutil
from pathlib import Path

from harness import PORT, beside, end, stop, tool, until
from harness.pods import Release, own_node

own_node()
release = Release("prod", 1, replicas=1)
pod = release.pods[0]
Path("store").write_text("no folder")
first = beside(pod.check_and_start)
pod.expect(until(lambda: release.reads >= 2, 60) and first.is_alive(), "does not wait for its store")
Path("store").unlink()
first.join()
pod.expect(until(pod.is_ready, 60), "founds no cluster beside an empty store")
pod.write("precious", seconds=30)
tool("etcdbrctl", "snapshot", "--once", f"--endpoints=http://{pod.domain}:{PORT}", "--store=store").require()
stop(pod)

Path("unreadable").write_text("no folder")
release.ready = 1
for store, reason in ("store", "holds a backup"), ("unreadable", "may hold a backup"):
    shutil.rmtree(pod.data, ignore_errors=True)
    pod.check_and_start(store).expect(0, reason)
    until(lambda: pod.is_ready() or pod.logged("founding is forbidden"), 60)
    pod.expect(pod.logged("founding is forbidden") and not pod.is_ready(), f"does not wait beside {store}")
    stop(pod)

pod.restore("monday", "--latest").expect()
end(pod.has("precious"), "the pod has waited for the restore")
