"""A member has 128 MiB, and nobody compacts. 1,000 small keys are updated 700 times each.

etcd takes that well within the limit, so no put may be refused.
"""

# @Covers(seconds = 44, paths = {"mvcc/index", "IndexMemory"})

from harness import end, expect, puts, sole

member = sole("--max-txn-ops=1000", env={"BINNACLE_JAVA_OPTS": "-XX:MaxRAM=128m"})
update = {"success": puts(f"/k/{n}" for n in range(1000))}
for rounds in range(700):
    answer = member.request("/v3/kv/txn", update)
    expect(answer.ok, f"after {rounds * 1000} updates: {answer.text}")
end(True, "all updates were taken")
