"""A second restore is set with a new moment, but with the id that the manual says to keep.

The init container must restore that moment, or fail and say why. It must not report success, after which the pods come
up healthy with the accident still in them.
"""

from harness import PORT, Result, end, expect, stop, tool
from harness.pods import Release, own_node


def back_up_and_restore(revision: int) -> Result:
    tool("etcdbrctl", "snapshot", "--once", f"--endpoints=http://{pod.domain}:{PORT}", "--store=store").require()
    stop(pod)
    return pod.restore("monday", f"--to-revision={revision}")


own_node()
(pod,) = Release("prod", 1, replicas=1).install()
back_up_and_restore(pod.write("first", seconds=30)).require()
good = pod.write("second", seconds=30)
pod.write("accident", seconds=30)
done = back_up_and_restore(good)
expect(not done.ok or not pod.has("accident"), f"the pod is ready with the accident, and {done}")
end(True, "restored" if done.ok else "refused")
