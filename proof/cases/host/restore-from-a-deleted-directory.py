"""An operator who stands in the data directory deletes it, restores a snapshot by absolute paths, and starts the member.

A relative name then leads nowhere, and nothing is made under it elsewhere.
"""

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
expect(not member.etcdctl("snapshot", "save", "relative.db").ok, "a snapshot was saved in some other directory")
found = member.etcdctl("get", "a", "--print-value-only", "--dial-timeout=30s").out.strip()
end(found == "kept", f"the key reads {found!r}")
