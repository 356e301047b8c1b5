"""One member joins two of etcd's. It must not make them scan their keys, for etcd ends no write during a scan."""

from harness import BIN, end, members, puts, real, require, serving

SCANS = "etcd_mvcc_hash_rev_duration_seconds_count"
*theirs, ours = members(3, program=real(37), timeout=30)
serving(*[each.start() for each in theirs])
for part in range(300):
    theirs[0].insist("kv/txn", success=puts((f"k{part}/{n}" for n in range(100)), "v" * 1500))
ours.program = BIN / "etcd"
ours.require(ours.start().is_healthy_within(90), "did not start")
theirs[0].keep_writing(20)
require(all(f"\n{SCANS} " in each.page("/metrics") for each in theirs), "etcd shows no metrics")
scans = sum(each.metric(SCANS) for each in theirs)
end(scans == 0, f"in 20 s the two etcd members made {scans:.0f} scans")
