"""A member has the chart's 512 MiB. Thirty clients campaign in one election, each with a value of 1 MB.

They wait for as long as the leader stays. That must not keep other large writes waiting, as it does not on etcd.
"""

# @Covers(seconds = 18, paths = {"rpc/flow", "member/serving/service"})

from harness import b64, beside, end, expect, memory, sole, until

CANDIDATES, LARGE = 30, 1_000_000
member = sole(env=memory(512))


def campaign() -> None:
    lease = member.insist("lease/grant", TTL=600)["ID"]
    member.call("election/campaign", timeout=120, name=b64("e"), lease=lease, value=b64("v" * LARGE))


def entered() -> int:
    return int(member.call("kv/range", key=b64("e/"), range_end=b64("e0"), count_only=True).get("count", 0))


for _ in range(CANDIDATES):
    beside(campaign)
expect(until(lambda: entered() == CANDIDATES, 60), f"only {entered()} of {CANDIDATES} candidates have entered")
member.write("large", "v" * LARGE)
end(member.get("large") == "v" * LARGE, "a large value is written and read beside the waiting candidates")
