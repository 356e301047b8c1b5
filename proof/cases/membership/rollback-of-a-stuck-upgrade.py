"""Three pods have no persistence. An upgrade has replaced pod 2, and no node has room for the new pod 1.

A rollback then stops pod 2 first, which here is the leader. The cluster must keep its data, and become whole again.
"""

# @Covers(seconds = 80, paths = {"membership/ScaleWatch", "membership/StopRules", "harness/pods"})

from harness import end, expect, until
from harness.pods import Release, bring_up, delete, own_node


def hand_over() -> bool:
    pod0.call("maintenance/transfer-leadership", targetID=pod2.status().get("header", {}).get("member_id"))
    return pod2.leads()


own_node()
pod0, pod1, pod2 = Release("prod", 1, replicas=3, claims=False).install()
pod0.write("kept", seconds=30)
delete(pod1)
pod2.require(until(hand_over, 30), "does not lead")
delete(pod2)
expect(until(lambda: pod0.has("kept"), 10), "the quorum has ended with pod 2")
bring_up(pod2)
bring_up(pod1)
end(pod1.has("kept") and len(pod1.members()) == 3, f"the cluster has {len(pod1.members())} members again")
