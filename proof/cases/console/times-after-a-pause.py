"""A change that was made while the console slept (a closed laptop, a broken tunnel) must not be dated to its waking.

It may have no time, or a span. A wrong time misleads the reader, and makes "as it was at TIME" undo too much.
"""

import time
from datetime import datetime

from harness import end, require, sole, until
from harness.console import Console

member = sole()
console = Console(member.endpoints)
member.write("/a")
console.ask("usage")
console.pause()
time.sleep(1)
member.delete("/a")
made = time.time()
time.sleep(20)
console.resume()
changes = require(until(lambda: console.ask("changes", kind="deleted").get("changes"), 60), "no deletion is listed")
if not changes[0]["time"]:
    end(True, "the deletion has no exact time")
late = datetime.fromisoformat(changes[0]["time"]).timestamp() - made
end(abs(late) < 5, f"the deletion is dated {late:.0f} s after it was made")
