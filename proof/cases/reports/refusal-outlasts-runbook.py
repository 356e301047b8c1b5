"""The quota is full. The operator follows etcd's runbook: delete some keys (8%), compact, defragment, disarm.

Writes must then work, since a good part of the quota is free.
"""

from harness import end, sole, until

member = sole("--quota-backend-bytes=16000000", env={"BINNACLE_AUTOPILOT_ACTIONS": "refuse-prefix=on"})
keys = member.fill_quota(lambda n: f"shop/meta/segments/{n:05}")
for n in range(1, keys * 8 // 100):
    member.delete(f"shop/meta/segments/{n:05}")
for command in f"compact --physical {member.status()['header']['revision']}", "defrag", "alarm disarm":
    member.etcdctl("--dial-timeout=30s", "--command-timeout=60s", *command.split()).require()
member.expect(until(lambda: member.put("shop/meta/segments/new", "x"), 15, pause=1), "still refuses a new key")
end(True, "the runbook brings writes back")
