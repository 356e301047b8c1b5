"""auth.peer.secureTransport is set on a running release, as the chart demands for a password (etcd-druid#886).

Kubernetes replaces the pods from the highest down, each once the one before is ready. Either the change works, or the
first pod stays unready and stops it. In both cases the cluster must still serve.
"""

from harness import end, stop, until
from harness.pods import Release, own_node

TLS = {"ETCD_PEER_CERT_FILE": "ca.crt", "ETCD_PEER_KEY_FILE": "ca.key", "ETCD_PEER_TRUSTED_CA_FILE": "ca.crt"}
TLS |= {"ETCD_PEER_CLIENT_CERT_AUTH": "true", "ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION": "true"}

own_node()
pods = Release("prod", 1, replicas=3).install()
for pod in reversed(pods):
    stop(pod)
    pod.start(TLS, peer_scheme="https")
    if not until(pod.is_ready, 30):
        break
pod.expect(until(lambda: any(each.put() for each in pods), 15), "was reached by the rollout, and no pod serves")
end(True, f"it serves; the rollout reached {pod.name}")
