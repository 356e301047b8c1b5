#!/bin/bash
# Beside etcd 3.5 to 3.7, a standby is added, agrees on the hashes without making etcd scan, names etcd's users, raises
# no alarm although its quota is too small, and is removed. No counterpart in etcd.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

for release in (35, 36, 37):
    voters((1, 2, 3), program=real(release))
    before = members(1); settings = add(4)
    launch(4, **{**settings, 'ETCD_QUOTA_BACKEND_BYTES': '1000'}, BINNACLE_AUDIT_LOG=f'audit{release}'); follows(4)
    for _ in range(2): call(1, 'kv/compaction', revision=put(1)['header']['revision'], physical=True)
    expect(until(lambda: own(4)['hashesAgreed'], 30), own(4))
    expect(not any(metric(n, 'etcd_mvcc_hash_rev_duration_seconds_count') for n in (1, 2, 3)), 'etcd has read its store')
    expect(put(1), 'the quota of the standby stops the cluster')
    says(binnacle(1, 'status'), 0, 'standby far4 is at most', 'have agreed')
    expect(call(4, 'maintenance/hashkv')['hash'] == call(1, 'maintenance/hashkv')['hash'], 'the hashes differ')
    call(1, 'auth/user/add', name='root', password='p'); call(1, 'auth/user/grant', user='root', role='root'); call(1, 'auth/enable')
    must('etcdctl', '--endpoints=' + client(2), '--user=root:p', 'del', 'k'); follows(4)
    says(tool('binnacle', 'audit', 'k', f'audit{release}'), 0, 'deleted by root, through m2', 'No gaps')
    says(binnacle(1, 'member', 'remove-standby', 'far4', '--user=root:p'), 0)
    must('etcdctl', '--endpoints=' + client(1), '--user=root:p', 'auth', 'disable')
    expect(until(lambda: exited(4), 30) and members(1) == before, 'the standby is still there')
    stop(1, 2, 3); wipe(1, 2, 3, 4)
end(True, 'added, compared and removed beside three releases')
P
