#!/bin/bash
# auth.peer.secureTransport is set on a running release, as the chart demands of anyone who wants a password
# (gardener/etcd-druid#886). Kubernetes replaces the pods from the highest down, each once the one before is ready.
# Either the change works, or the first pod stays unready and stops it. In both cases the cluster must still serve.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from pods import *

prod = Release('prod', 1, 3); prod.start(0, 1, 2); prod.expect(0, 1, 2)
TLS = dict(peer='https', ETCD_PEER_CERT_FILE=ACCOUNT + '/ca.crt', ETCD_PEER_KEY_FILE='key', ETCD_PEER_TRUSTED_CA_FILE=ACCOUNT + '/ca.crt',
    ETCD_PEER_CLIENT_CERT_AUTH='true', ETCD_PEER_SKIP_CLIENT_SAN_VERIFICATION='true')
for n in (2, 1, 0):
    prod.stop(n); prod.start(n, **TLS)
    if not until(lambda: prod.ready(n), 30): break
if until(lambda: any(prod.put(m, 'k') for m in range(3)), 15): end(True, f'it serves; the rollout reached pod {n}')
end(False, f'the rollout went on to pod {n}, and then no pod serves: ' + prod.said(n))
P
