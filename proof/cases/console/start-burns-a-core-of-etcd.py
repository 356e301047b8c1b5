"""Looking must not hurt a cluster of real etcd with 100,000 keys that were written in batches.

The console's start must cost the member under 10 s of processor time, and so must deleting the keys under the open
console. etcd's cost for a watch with "fragment" is quadratic in the events of a fragment.
"""

import os

from harness import end, expect, real, require, sole, until
from harness.console import Console, put_jobs


def spent() -> float:
    return sum(map(int, member.proc("stat").split()[13:15])) / os.sysconf("SC_CLK_TCK")


member = sole(program=real(37), timeout=60)
put_jobs(member)
before = spent()
console = Console(member.endpoints)
require(until(lambda: spent() - before >= 10 or console.ask("timeline")["reading"] is None, 240), "it reads on")
opening = spent() - before
expect(opening < 10, f"the member has spent {opening:.0f} s on the start of the console")

before = spent()
member.delete("/jobs/", "/jobs0")
require(until(lambda: spent() - before >= 10 or console.deletions(), 60), "the console misses the deletion")
deleting = spent() - before
end(deleting < 10, f"the member has spent {opening:.1f} s on the console's start, and {deleting:.1f} s on a deletion")
