"""Eight ConfigMaps are deleted, and then a password is changed.

Undo beside the deletion must offer those eight keys, and not the old password as well.
"""

# @Covers(seconds = 14, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

import html
import os
import re
import shutil

from harness import SCRATCH, b64, broken, end, require, run, skip, sole, until
from harness.console import Console, put_object

BROWSER = shutil.which("chromium") or skip("chromium")
FLAGS = ["--headless", "--disable-gpu", "--disable-background-networking", "--disable-component-update"]
FLAGS += ["--no-first-run", f"--user-data-dir={SCRATCH}/browser", "--virtual-time-budget=3000", "--dump-dom"]
FLAGS += ["--no-sandbox"] if os.geteuid() == 0 else []


def find(page: str, pattern: str) -> str:
    for _ in range(3):
        if found := re.search(pattern, run(BROWSER, *FLAGS, console.link(page), seconds=50).out):
            return html.unescape(found[1])
    broken(f"{page} does not show {pattern}")


member = sole()
put_object(member, "Namespace", "shop")
put_object(member, "Secret", "db", data={"password": b64("old")})
for n in range(8):
    put_object(member, "ConfigMap", f"c{n}")
for n in range(8):
    member.delete(f"/registry/configmaps/shop/c{n}")
put_object(member, "Secret", "db", data={"password": b64("new")})
console = Console(member.endpoints, "--allow-writes")
require(until(console.deletions, 60), "the console shows no deletion")
undo = find("/history", r'keys in namespace shop deleted.*?href="(/undo\?[^"]+)"')
offered = find(undo, r"Put back (\d+) keys")
end(offered == "8", f"8 keys were deleted, and Undo offers to write {offered}")
