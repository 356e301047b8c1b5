#!/bin/bash
# Volumes are copied into another namespace. The restore that their pods name must make them a cluster of their own.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from pods import *

prod, copy = Release('prod', 1, 2), Release('copy', 2, 2); prod.start(0, 1); prod.expect(0, 1); prod.write('old')
def cluster(release): return release.call(0, 'cluster/member/list')['header']['cluster_id']
original = cluster(prod); prod.stop(0, 1)
for n in (0, 1): shutil.copytree(f'prod{n}', f'copy{n}')
copy.start(0)
until(lambda: 'restore.fromMember' in copy.said(0), 40) or end(False, 'the copy says: ' + copy.said(0))
copy.stop(0)
sh(f'{BIN}/binnacle recover --data-dir={copy.data(0)} --once=own --name=etcd-0 --only-on=etcd-0 --peer-urls=http://{copy.host(0)}:{P + 1}')
copy.start(0, 1, BINNACLE_RESTORE_ID='own', BINNACLE_FORBID_FOUNDING='true')
until(lambda: copy.ready(0, 1) and copy.has(1, 'old'), 60) or end(False, 'the copy does not serve: ' + copy.said(1))
end(cluster(copy) != original, f'the copy of cluster {original} serves as {cluster(copy)}')
P
