#!/bin/bash
# talos-backup packs each snapshot with zstd (NAME-TIME.snap.zst), which etcdbrctl reads and writes in its own stores. A folder of those
# must serve as a past.
# No counterpart in etcd. BIN: folder with the programs; needs python3 and zstd. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from snapshots import *
member()
put('/config/a', 'kept'); save('b/talos-2026-12-01T03:15:00Z.snap'); lose_all()
if subprocess.run('zstd -q --rm b/*.snap', shell=True).returncode: unfit('no zstd')
code, out = put_back('b')
end(get('/config/a') == 'kept', out)
P
