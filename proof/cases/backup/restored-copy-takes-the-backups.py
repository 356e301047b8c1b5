"""A second release that restores itself from the same store must not end the backups of the first, which still runs.

A second release gets the values of the first, and restore.latest. The chart then runs these commands, since it has one
store for restores and backups (coreos/etcd-operator#1417 is such a drill). The first cluster's backups must go on,
status must ask for a ruling, and the first's own next restore must bring back its own keys. No counterpart in etcd.
"""

# @Covers(seconds = 36, paths = {"tools/etcdbrctl/src/main", "tools/toolkit/src/main", "engine/archive/src/main",
#     "harness/backups"})

from harness import BIN, PORT, Process, end, expect, stop, tool, until
from harness.pods import Pod, Release, own_node


def start_backup(pod: Pod) -> Process:
    flags = [f"--endpoints=http://{pod.domain}:{PORT}", "--delta-snapshot-period=1s", "--store=store"]
    return Process(f"{pod.name}-backup").launch([BIN / "etcdbrctl", "snapshot", *flags])


own_node()
(prod,), drill = Release("prod", 1, replicas=1).install(), Release("drill", 2, replicas=1).pods[0]
prod.write("first", seconds=30)
first = start_backup(prod)
first.require(until(lambda: first.logged("verified"), 60), "makes no backup")

if not (restored := drill.restore("drill", "--latest")).ok:
    end(True, f"the drill is refused: {restored}")
drill.write("of-the-drill", seconds=30)
second = start_backup(drill)
until(lambda: prod.put("load") and (second.logged("verified") or second.logged("level=error") or second.exited()), 90)
revision = prod.write("later", seconds=30)
until(lambda: first.logged(f"-{revision:08}-") or first.logged("is not the one"), 20)
tool("etcdbrctl", "status", "--store=store").expect(1, "nothing shows which cluster")

stop(first, second)
stop(drill, prod)
prod.restore("for-real", "--latest").expect()
first.expect(prod.has("later"), "lacks the later writes of the first cluster")
expect(not prod.has("of-the-drill"), "the first cluster's restore has the drill's keys")
end(True, "the first cluster keeps its backups")
