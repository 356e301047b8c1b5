"""While a member refuses the writes of the only application, `binnacle status` must not exit with 0.

No alarm is raised and /health is true, so scripts have nothing else to go by. No counterpart in etcd.
"""

from harness import end, expect, sole, until

member = sole("--quota-backend-bytes=16000000", env={"BINNACLE_AUTOPILOT_ACTIONS": "refuse-prefix=on"})
member.fill_quota(lambda n: f"shop/meta/segments/{n:05}")
expect(until(lambda: "PREFIX FULL:shop/" in member.page("/health"), 10), f"/health says {member.page('/health')}")
member.binnacle("status", "--dial-timeout=30s").expect(2, "refuses new keys")
end(True, "status exits with 2, and names the refusal")
