#!/bin/bash
# OpenShift keeps a namespace under two prefixes: /kubernetes.io and, for Routes, ImageStreams and builds, /openshift.io. Putting the
# namespace back must bring its Route too, or say that it does not.
# No counterpart in etcd. BIN: folder with the programs; needs python3. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from commands import *
ROUTE = '/openshift.io/routes/shop/web'
put('/kubernetes.io/namespaces/shop', thing('Namespace', 'shop'))
put('/kubernetes.io/configmaps/shop/web', thing('ConfigMap', 'web', {'namespace': 'shop'}))
put(ROUTE, thing('Route', 'web', {'namespace': 'shop'}, apiVersion='route.openshift.io/v1'))
if run('etcdctl', 'snapshot', 'save', 'night.db').returncode: unfit('no snapshot')
def put_back(*flags):
    lose_all(); done = run('binnacle', 'put-back', '--snapshot=night.db', '--yes', '--namespace=shop', *flags)
    return ' | '.join((done.stdout + done.stderr).splitlines())
said = put_back('--kubernetes-prefix=/kubernetes.io')
if '/openshift.io' not in said: end(False, 'no word of the Route: ' + said)
said = put_back()
end(get(ROUTE) != '', said)
P
