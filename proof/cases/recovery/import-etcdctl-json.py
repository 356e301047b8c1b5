"""The dump of keys that users of etcd have is that of `etcdctl get --prefix -w json`. Import must take it."""

# @Covers(seconds = 13, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

from pathlib import Path

from harness import end, expect, sole, tool

member = sole()
member.write("/config/a", "kept")
dump = member.etcdctl("get", "--prefix", "/config/", "-w", "json").require()
Path("dump.json").write_text(dump)
for file in "dump.json", "-":
    member.delete("/config/a")
    member.compact()
    done = tool("binnacle", "import", "--yes", file, member.endpoints, stdin=dump)
    expect(member.get("/config/a") == "kept", done)
end(True, "imported from a file and from standard input")
