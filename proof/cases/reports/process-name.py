"""The process must be named etcd, and its command line must begin with the program that was started.

Scripts find the member so: etcd's tuning guide with `pgrep etcd`, a widely used image by a command line that begins
with "etcd", and monitors by the process's name.
"""

from pathlib import Path

from harness import end, sole

member = sole()
name, first = member.proc("comm").strip(), member.proc("cmdline").split("\0")[0]
end(name == Path(first).name == "etcd", f"the process is named {name}, and its command line begins with {first}")
