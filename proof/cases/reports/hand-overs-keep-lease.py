"""Whoever leads has syncs of 100 ms for 6 s in every 21. A lease of 30 s that nobody renews is gone after 70 s."""

import time

from harness import b64, beside, cluster, end, until


def disturb() -> None:
    for turn in range(4):
        time.sleep(max(0, began + 1 + 21 * turn - time.monotonic()))
        leaders = [each for each in three if each.leads()]
        for each in leaders:
            each.delay_syncs(0.1)
        time.sleep(6)
        for each in leaders:
            each.delay_syncs(0)


def is_gone() -> bool:
    found = member.call("kv/range", timeout=3, key=b64("event"))
    return bool(found) and "kvs" not in found


three = cluster(3, sync_seconds=0)
member = three[0]
beside(member.keep_writing, 120, 0.05)
time.sleep(3)  # for the members to learn their usual speed
granted = member.insist("lease/grant", TTL=30)
began = time.monotonic()
member.write("event", lease=granted["ID"])
beside(disturb)
gone = until(is_gone, began + 70 - time.monotonic(), pause=0.5)
changes = int(member.status()["raftTerm"]) - int(granted["header"]["raft_term"])
took = time.monotonic() - began
end(gone, f"the key is {'gone' if gone else 'still there'} after {took:.0f} s and {changes} changes of leader")
