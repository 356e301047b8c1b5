#!/bin/bash
# --force-new-cluster on a learner, the only survivor (etcd-io/etcd pull 13213; #13848 of 2025 is the same on a removed
# member), either gives a cluster of one or fails with the directory left usable. etcd 3.7.3 panics ("removed all
# voters"), but without the flag its learner starts and catches up again. The short batch interval makes certain what
# otherwise happens now and then: a commit of the database between the removal of the last voter and the exit. Needs
# python3. Uses five ports.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from case import *

voter = start(); peer = f'http://127.0.0.1:{P+4}'; client = f'http://127.0.0.1:{P+3}'
post('/v3/kv/put', {'key': 'YQ=='})
for _ in range(60):
    if post('/v3/cluster/member/add', {'peerURLs': [peer], 'isLearner': True})[0] == 200: break
    time.sleep(1)
def learner(*more):
    return start('--name=l', '--data-dir=l', '--listen-client-urls=' + client, '--advertise-client-urls=' + client, '--listen-peer-urls=' + peer,
        '--initial-advertise-peer-urls=' + peer, f'--initial-cluster=default=http://127.0.0.1:{P+1},l={peer}', '--initial-cluster-state=existing', *more)
def stop(*ms):
    for m in ms: m.terminate(); m.wait()
os.rename('log', 'first'); m = learner(); time.sleep(2); stop(m, voter)
m = learner('--force-new-cluster', '--backend-batch-interval=1ms')
if m.poll() is None:
    end(post('/v3/kv/put', {'key': 'Yg=='}, http.client.HTTPConnection('127.0.0.1', P + 3, timeout=30))[0] == 200, 'the learner is a cluster of one')
why = 'removed all voters' if 'removed all voters' in open('log').read() else logged('fatal')
start(); os.rename('log', 'first'); m = learner()
post('/v3/kv/put', {'key': 'Yg=='}); time.sleep(5)
if m.poll() is not None: end(False, f'it ends with "{why}", and now also without the flag, although the voter is back: ' + logged('"level":"error"'))
seen = post('/v3/kv/range', {'key': 'Yg==', 'serializable': True}, http.client.HTTPConnection('127.0.0.1', P + 3, timeout=30))[1]
end(seen.get('count') == '1', f'it ends with "{why}"; without the flag the learner has {seen.get("count", 0)} of 1 new keys')
P
