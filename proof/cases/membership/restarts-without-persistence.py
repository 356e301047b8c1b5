"""Three pods have no persistence. A container that restarts keeps its files, so it must keep its member too.

That also holds if all restart at once. If two pods are deleted at once, the third must go on with the data.
"""

# @Covers(seconds = 80, paths = {"membership/ScaleWatch", "membership/StopRules", "harness/pods"})

from harness import end, expect, require, stop, until
from harness.pods import Release, bring_up, delete, own_node


def ids() -> set[str]:
    return require(until(lambda: {each["ID"] for each in first.members()}, 10), "no member list")


own_node()
first, *others = pods = Release("prod", 1, replicas=3, claims=False).install()
first.write("kept", seconds=30)
before = ids()
for restarted in pods[2:], pods:
    stop(*restarted)
    bring_up(*restarted)
    require(until(lambda: all(each.is_ready() for each in pods), 60), "a pod is not ready")
    expect(ids() == before, f"a restart of {len(restarted)} pods has changed the members")
delete(*others)
expect(until(lambda: first.has("kept"), 10), "the quorum has ended with two pods")
end(True, "restarts keep the members, and pod 0 outlasts the others")
