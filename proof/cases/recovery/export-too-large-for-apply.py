"""`kubectl apply` copies an object into an annotation of at most 256 KiB, so it refuses a larger ConfigMap.

The export must say so, and name `kubectl apply --server-side` or `kubectl create`.
"""

# @Covers(seconds = 8, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

from harness import end, require, sole
from harness.console import put_object

member = sole()
put_object(member, "Namespace", "shop")
put_object(member, "ConfigMap", "dashboard", data={"a.json": "x" * 300_000})
done = member.binnacle("export", "--namespace=shop")
require("dashboard" in done.out, done.err)
said = done.err + "".join(line for line in done.out.splitlines() if line.startswith("#"))
end("--server-side" in said or "kubectl create" in said, f"it says: {said}")
