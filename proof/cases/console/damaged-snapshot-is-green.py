"""A snapshot whose checksum is wrong, which `etcdutl snapshot restore` refuses, must not open as healthy."""

import time
from pathlib import Path

from harness import end, require, sole, tool
from harness.console import Console
from harness.pages import forged

member, file = sole(), Path("saved.db")
member.write("/config/limit", "amount=1000000")
member.save(file)
file.write_bytes(forged(file.read_bytes(), b"amount=1000000", b"amount=9000000"))  # so only the file's own sum shows it
require(not tool("etcdutl", "snapshot", "restore", file, "--data-dir=restored").ok, "etcdutl takes the snapshot")
console = Console(f"--snapshot={file}")
console.ask("usage")
time.sleep(2)  # the file is checked in the background
verdict = console.ask("cluster")["verdict"]
value = console.ask("key", key="/config/limit")["value"]["text"]
end(verdict != "healthy", f"the verdict is {verdict}, and the key reads {value}")
