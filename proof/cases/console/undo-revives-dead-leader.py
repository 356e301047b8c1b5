"""Undo of a prefix must not hand a lock back to a holder that is dead.

Here a configuration is put back after a failover, with keys as Patroni has them. The living leader must keep its key.
"""

from harness import end, expect, sole
from harness.console import Console

LEADER, CONFIG = "/service/pg/leader", "/service/pg/config"
member = sole()
console = Console(member.endpoints, "--allow-writes")
old = member.insist("lease/grant", TTL=30)["ID"]
member.write(LEADER, "pg-1", lease=old)
good = member.write(CONFIG, '{"ttl":30}')
member.insist("lease/revoke", ID=old)
member.write(LEADER, "pg-2", lease=member.insist("lease/grant", TTL=30)["ID"])
member.write(CONFIG, "{}")

plan = console.ask("undo/plan", {"prefix": "/service/pg/", "at": str(good)})
console.ask("undo/apply", {"id": expect(plan.get("id"), f"there is no plan: {plan}")})
expect(member.get(CONFIG) == '{"ttl":30}', "the configuration is not back")
end(member.get(LEADER) == "pg-2", f"the leader key names {member.get(LEADER)}, and pg-1 is dead")
