"""An operator who stands in the data directory deletes it, restores a snapshot by absolute paths, and starts etcd.

A relative name then leads nowhere, and nothing is made under it elsewhere.
"""

# @Covers(seconds = 12, paths = {"bin/.jdk", "bin/.host", "bin/.tool"})

import os

from harness import SCRATCH, end, expect, sole, tool, wipe

member = sole()
member.write("a", "kept")
member.save(SCRATCH / "s.db")
member.data = SCRATCH / member.data
os.chdir(member.data)
wipe(member)
tool("etcdutl", "snapshot", "restore", SCRATCH / "s.db", *member.identity()).expect()
member.expect(member.start().comes_up(), "does not start")
expect(member.get("a") == "kept", "the key is lost")
copy = tool("etcdutl", "snapshot", "restore", SCRATCH / "s.db", "--data-dir=relative")
end(not copy.ok, f"the key is back, and a restore into a relative name exits with {copy.code}")
