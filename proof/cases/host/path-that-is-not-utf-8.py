"""Under a folder with a Latin-1 name, a program names that cause in one line, and makes no folder of a similar name.

Real etcd's programs work there instead.
"""

# @Covers(seconds = 5, paths = {"bin/.jdk", "bin/.host"})

import os
from pathlib import Path

from harness import SCRATCH, Member, end, expect, tool

folder = SCRATCH / "top" / os.fsdecode(b"caf\xe9")
folder.mkdir(parents=True)
for directory, prefix in (SCRATCH, folder), (folder, Path()):
    os.chdir(directory)
    said = tool("etcdutl", "snapshot", "status", prefix / "s.db").expect(1, "not UTF-8")
    expect(len(said.splitlines()) == 1, said)
    member = Member(1)
    member.data = prefix / "data"
    member.expect(not member.start().comes_up() and member.logged("not UTF-8"), "does not name the cause")
end(list(folder.parent.iterdir()) == [folder], "each names the cause")
