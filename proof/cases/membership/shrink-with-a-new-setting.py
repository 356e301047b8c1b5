"""One helm upgrade or helm rollback goes from three replicas to one, and also changes the pods. Pod 0 must serve.

Under the policy Parallel, Kubernetes stops all three at once. Pod 0 comes back late, as after pulling an image or
moving its volume. Bitnami's chart 12 removes the two members before it changes the StatefulSet.
"""

from harness import end, expect, stop, until
from harness.pods import Release, own_node

own_node()
prod = Release("prod", 1, replicas=3)
pod0, pod1, pod2 = prod.install()
pod0.write("first", seconds=30)
prod.replicas = 1
stop(pod2, pod1, pod0)
pod0.start()
until(lambda: pod0.is_ready() or "Scale up" in pod0.readiness().text, 40)
expect(until(lambda: pod0.has("first"), 8), f"the store is down: {pod0.readiness().text}")
end(True, "pod 0 serves alone")
