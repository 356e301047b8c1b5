"""An export that cannot write its file must say so, as cat does. Only a closed pipe may end it in silence."""

# @Covers(seconds = 5, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

from harness import BIN, end, run, sole

member = sole()
member.write("/config/a")
done = run("sh", "-c", '"$@" >/dev/full', "sh", BIN / "binnacle", "export", "--prefix=/config/", member.endpoints)
end(not done.ok and "space" in done.err, f"exit code {done.code}, and it says {done.err!r}")
