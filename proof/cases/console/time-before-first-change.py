"""The console knows the revision of any time since its start, even if nothing has changed before that time."""

import time

from harness import end, sole
from harness.console import Console

member = sole()
before = member.write("/a", "1")
console = Console(member.endpoints)
console.ask("usage")
time.sleep(8)
member.write("/a", "2")
found = console.ask("moment", at="4s ago")
end(found.get("revision") == before, f'"4s ago", after 8 s of watching, should be revision {before}: {found}')
