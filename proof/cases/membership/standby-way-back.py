"""Before a take-over, status names the settings that would spoil it. The manual's drill leaves the cluster alone.

After the real take-over, the etcd 3.5 or 3.6 that the site had joins again. No counterpart in etcd.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

import os
import shutil

from harness import BIN, EXISTING, cluster, end, expect, kill, puts, real, run, serving, skip, tool, until, wipe
from harness.standbys import Standby, fill

DRILL = """ip link set lo up
binnacle recover --data-dir=drill --lost=m1 --peer-urls=http://127.0.0.1:2380 || exit
etcd --data-dir=drill 2>drill.log & etcdctl --command-timeout=1m put drill ok; kill $!; wait"""


def take_over_from(release: int) -> None:
    (etcd,), far = cluster(1, "--max-request-bytes=3000000", "--max-txn-ops=500", program=real(release)), Standby(2)
    far.add_to(etcd)
    far.start(env={"ETCD_QUOTA_BACKEND_BYTES": "1000000"}).follows()
    fill(etcd, 1, 2_000_000)
    etcd.insist("kv/txn", success=puts(f"n{n}" for n in range(200)))
    far.follows()
    settings = ("--quota-backend-bytes=2147483648", "--max-request-bytes", "--max-txn-ops")
    etcd.binnacle("status").expect(0, "not ready for a take-over", *settings)

    kill(far)
    shutil.copytree(far.data, "drill")
    far.start().follows()
    drill = run("unshare", "-rn", "sh", "-c", DRILL, env={"PATH": f"{BIN}:{os.environ['PATH']}"}, seconds=120)
    expect(drill.out.endswith("OK\n"), drill.text)
    shutil.rmtree("drill")
    expect(etcd.put() and not etcd.has("drill"), "the drill has touched the cluster")
    far.follows()

    wipe(etcd)
    kill(far)
    tool("binnacle", "recover", f"--data-dir={far.data}", "--lost=m1").require()
    serving(far.start())
    far.keep_writing(5)  # longer than the leader's round over the versions
    far.add(etcd, learner=True)
    etcd.flags = ()
    etcd.start(EXISTING, cluster=[etcd, far])
    joined = until(lambda: etcd.exited() or etcd.has("n1", serializable=True), 60) and not etcd.exited()
    etcd.expect(joined, f"does not join as etcd {release}")
    wipe(etcd, far)


if not run("unshare", "-rn", "true").ok:
    skip("a network namespace")
take_over_from(35)
take_over_from(36)
end(True, "status warned, the drill did no harm, and etcd 3.5 and 3.6 came back")
