#!/bin/bash
# A second restore is set with a new moment, but with the id that the manual says to keep. The init container must restore that moment,
# or fail and say why. It must not report success, after which the pods come up healthy with the accident still in them.
PYTHONPATH=$(dirname "$(readlink -f "$0")") exec unshare -rnm python3 -B - <<'P'
from pods import *

def brctl(line): return subprocess.run(f'{BIN}/etcdbrctl {line} --store={D}/store', shell=True, capture_output=True, text=True, env=ENV)
def backup(): brctl(f'snapshot --once --endpoints=http://{prod.host(0)}:{P}').returncode == 0 or broken('no backup')
def restore(revision):
    prod.stop(0)
    done = brctl(f'restore --mark-compacted --to-revision={revision} --initial-advertise-peer-urls=http://{prod.host(0)}:{P + 1}'
        f' --wal-dir={prod.data(0)}/member/wal --name=etcd-0 --data-dir={prod.data(0)} --once=monday --only-on=etcd-0')
    if done.returncode == 0: prod.start(0, BINNACLE_RESTORE_ID='monday'); prod.expect(0)
    return done
prod = Release('prod', 1, 1); prod.start(0); prod.expect(0)
revision = prod.write('first'); backup(); restore(revision).returncode == 0 or broken('no first restore')
revision = prod.write('second'); prod.write('accident'); backup(); done = restore(revision)
if done.returncode or not prod.has(0, 'accident'): end(True, 'refused' if done.returncode else 'restored')
end(False, 'exit 0, and the pod is ready with the accident: ' + done.stderr.strip().split("msg=")[-1])
P
