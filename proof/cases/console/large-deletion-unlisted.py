"""One deletion of 100,000 keys is the accident that the console is for. History and Undo must list it."""

from harness import end, require, sole, until
from harness.console import Console, put_jobs

member = sole()
put_jobs(member)
console = Console(member.endpoints)
console.ask("usage")
member.write("/other", "before")
member.delete("/jobs/", "/jobs0")
last = member.write("/other", "after")
require(until(lambda: console.ask("changes", limit=1)["revision"] == last, 60), "the console does not catch up")
listed, offered = console.ask("changes", kind="deleted")["changes"], console.deletions()
end(listed and offered, f"History lists {len(listed)} deletions, and Undo offers {len(offered)}")
