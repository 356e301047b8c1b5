#!/bin/bash
# One helm upgrade or helm rollback goes from three replicas to one and also changes the pods. Under the policy
# Parallel, Kubernetes then stops all three at once. Pod 0 comes back late, as after pulling an image or moving its
# volume. It must serve. Bitnami's chart 12 removes the two members before it changes the StatefulSet.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from pods import *

prod = Release('prod', 1, 3); prod.start(0, 1, 2); prod.expect(0, 1, 2); prod.write('first')
prod.replicas = 1; prod.stop(2, 1, 0); prod.start(0)
until(lambda: prod.ready(0) or 'Scale up' in prod.http(0, P + 2, '/readyz')[1], 40)
if until(lambda: prod.has(0, 'first'), 8): end(True, 'pod 0 serves alone')
end(False, 'the store is down: ' + ' '.join(l for l in prod.http(0, P + 2, '/readyz')[1].splitlines() if '[-]' in l))
P
