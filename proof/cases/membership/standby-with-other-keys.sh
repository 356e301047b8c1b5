#!/bin/bash
# A standby whose keys differ says so, and etcd's hash check does not stop the cluster for it. An etcd learner would
# raise CORRUPT.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from standby import *

voters((1,), '--corrupt-check-time=1s', program=real(37))
settings = add(2); launch(2, **settings); call(1, 'kv/put', key=b64('a'), value=b64('the right value')); follows(2)
running[2].terminate(); running[2].wait()
with open('d2/member/snap/db', 'r+b') as db: changed = db.read().replace(b'the right', b'the wrong'); db.seek(0); db.write(changed)
launch(2, **settings); follows(2)
checks = metric(1, 'etcd_mvcc_hash_rev_duration_seconds_count')
until(lambda: metric(1, 'etcd_mvcc_hash_rev_duration_seconds_count') > checks + 4, 30) or broken('etcd checks no hashes')
expect(put(1), 'the cluster has stopped')
for _ in range(2): call(1, 'kv/compaction', revision=put(1)['header']['revision'], physical=True)
expect(until(lambda: own(2)['differingRevision'], 30), own(2))
says(binnacle(1, 'status'), 0, 'DIFFER')
end(True, 'the standby reports the difference, and the cluster serves')
P
