"""Most users of etcd have no other backup than last night's `etcdctl snapshot save`. Undo must work from that file."""

from harness import end, expect, sole
from harness.console import Console

member = sole()
good = member.write("/config/a", "kept")
member.save("night.db")
member.delete("/config/a")
member.compact()
console = Console(member.endpoints, "--snapshot=night.db", "--allow-writes")
plan = console.ask("undo/plan", {"prefix": "/config/", "at": str(good)})
applied = console.ask("undo/apply", {"id": expect(plan.get("id"), f"there is no plan: {plan}")})
end(member.has("/config/a"), f"Undo answers {applied}")
