"""Changes of the members that overlap."""

import time
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor

from harness.members import SLOW_ELECTIONS, Member, cluster, leader_first
from harness.servers import Json


def settled_cluster(size: int) -> list[Member]:
    """Starts a cluster with long timeouts, and returns it with the leader first."""
    made = cluster(size, *SLOW_ELECTIONS)
    time.sleep(7)  # the strict check wants members that have been connected for 5 s
    return leader_first(made)


def together(leader: Member, followers: Sequence[Member], change: str, requests: Sequence[Json]) -> int:
    """Sends requests 50 ms apart, while paused followers hold up the first one's commit. Returns how many succeed."""
    for each in followers:
        each.pause()
    with ThreadPoolExecutor(len(requests)) as pool:
        answers = []
        for request in requests:
            answers.append(pool.submit(leader.request, f"/v3/cluster/member/{change}", request, timeout=20))
            time.sleep(0.05)
        time.sleep(0.7)
        for each in followers:
            each.resume()
    return sum(answer.result().ok for answer in answers)
