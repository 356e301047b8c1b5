#!/bin/bash
# Before a take-over, status names the settings that would spoil it. The manual's drill leaves the cluster alone. After
# the real one, the etcd 3.5 or 3.6 that the site had joins again. No counterpart in etcd.
unshare -rn true 2>/dev/null || { echo 'skipped: no network namespace'; exit 77; }
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

DRILL = """ip link set lo up
binnacle recover --data-dir=drill --lost=m1 --peer-urls=http://127.0.0.1:2380 || exit
etcd --data-dir=drill 2>drill.log & etcdctl --command-timeout=1m put drill ok; kill $!; wait"""
for release in (35, 36):
    ETCD = real(release); voters((1,), '--max-request-bytes=3000000', '--max-txn-ops=500', program=ETCD); settings = add(2)
    launch(2, **{**settings, 'ETCD_QUOTA_BACKEND_BYTES': '1000000'}); follows(2); fill(1, 1, 2_000_000)
    call(1, 'kv/txn', success=[dict(request_put=dict(key=b64(f'n{n}'))) for n in range(200)]); follows(2)
    says(binnacle(1, 'status'), 0, 'not ready for a take-over', '--quota-backend-bytes=2147483648', '--max-request-bytes', '--max-txn-ops')

    stop(2); shutil.copytree('d2', 'drill'); launch(2, **settings); follows(2)
    drill = subprocess.run(['unshare', '-rn', 'sh', '-c', DRILL], env={**os.environ, 'PATH': BIN + ':' + os.environ['PATH']},
        stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, timeout=120)
    expect(drill.stdout.endswith('OK\n'), drill.stdout); shutil.rmtree('drill')
    expect(put(1) and not has(1, 'drill'), 'the drill has touched the cluster'); follows(2)

    stop(1, 2); wipe(1); must('binnacle', 'recover', '--data-dir=d2', '--lost=m1'); launch(2, **settings); serving(2)
    write(2, 5)  # longer than the leader's round over the versions
    until(lambda: call(2, 'cluster/member/add', peerURLs=[peer(1)], isLearner=True), 30) or broken('no learner is added')
    launch(1, *identity(1, (1,))[:2], f'--initial-cluster=m1={peer(1)},far2={peer(2)}', '--initial-cluster-state=existing', program=ETCD)
    joined = lambda: 'kvs' in (call(1, 'kv/range', key=b64('n1'), serializable=True) or {})
    expect(until(lambda: exited(1) or joined(), 60) and not exited(1), f'etcd {release} does not join: ' + said(1))
    stop(1, 2); wipe(1, 2)
end(True, 'status warned, the drill did no harm, and etcd 3.5 and 3.6 came back')
P
