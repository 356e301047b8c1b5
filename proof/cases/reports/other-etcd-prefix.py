"""An API server has another --etcd-prefix than /registry, as in OpenShift, and 91% of the quota is full.

A new pod and a new node's Lease must still be stored: etcd takes them, and so does Binnacle under /registry.
"""

from harness import end, expect, sole

KINDS = ["secrets", "configmaps", "secrets", "events", "secrets"]
member = sole("--quota-backend-bytes=16000000", env={"BINNACLE_AUTOPILOT_ACTIONS": "refuse-prefix=on"})
member.write("compact_rev_key", "0")
member.write("/kubernetes.io/leases/kube-node-lease/n1", "a")
member.fill_quota(lambda n: f"/kubernetes.io/{KINDS[n % 5]}/ci/x{n}", bytes_max=14_560_000)
for key in "/kubernetes.io/pods/shop/web", "/kubernetes.io/leases/kube-node-lease/n2":
    answer = member.try_put(key, "x")
    expect(answer.ok, f"{key}: {answer.text}")
end(True, "pods and Leases are stored")
