#!/bin/bash
# A sole member is backed up nightly from a container, so each run has another host name. Someone tries a restore into a scratch
# directory, with the member's own flags, and deletes it unstarted. Production's next backup must succeed, and so must a real
# restore with --accept. Needs unshare.
# No counterpart in etcd. BIN: folder with the programs; needs python3 and eight ports. Exit 0: right, 1: wrong, 2: not set up.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec python3 -B - <<'P'
from sites import *
def night(host): once(PROD, '--delta-snapshot-period=0', '--schedule=@every 24h', '--full', host=host)
prod = serve('prod', PROD); write(PROD, 'one'); night('job-1')
restore('prod', PROD, '--data-dir=trial'); shutil.rmtree('trial')
write(PROD, 'two'); night('job-2'); need(br('status'))
stop(prod); restore('prod', PROD, '--accept'); serve('prod', PROD); write(PROD, 'recovery'); night('job-3')
plain_restore_gives('recovery')
P
