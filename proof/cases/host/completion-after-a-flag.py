"""Tab completion in bash works after flags with = and :, at which bash splits its words.

Real etcd's script needs the package bash-completion.
"""

# @Covers(seconds = 3, paths = {"toolkit/cli"})

import os
import pty
import re
import select
import signal

from harness import BIN, end, expect, require, until

variables = os.environ | {"PATH": f"{BIN}:{os.environ['PATH']}", "TERM": "dumb", "HISTFILE": "/dev/null"}
pid, terminal = pty.fork()
if pid == 0:
    os.execvpe("bash", ["bash", "--norc", "-i"], variables)


def typed(keys: str, pattern: str) -> str:
    """Returns the group of the pattern, once the terminal has shown it."""
    shown = bytearray()

    def found() -> re.Match[str] | None:
        while select.select([terminal], [], [], 0)[0]:
            shown.extend(os.read(terminal, 9999))
        return re.search(pattern, shown.decode(errors="replace"))

    os.write(terminal, keys.encode())
    return require(until(found, 60, pause=0.05), "bash does not answer")[1]


library = "/usr/share/bash-completion/bash_completion"
show = """bind -x '"\\C-t": echo "LINE[$READLINE_LINE]"; READLINE_LINE='"""
typed(f"[ ! -r {library} ] || . {library}; . <(etcdctl completion bash); {show}; echo RE''ADY\n", "(READY)")
for line, rest in {
    "etcdctl --endpoints=https://127.0.0.1:1 mem": "ber",
    "etcdctl --endpoints 127.0.0.1:1  member li": "st",
    "etcdctl --cacert=ca.crt --write-out=js": "on",
}.items():
    completed = typed(line + "\t\x14", r"LINE\[(etcdctl.*?)\]").strip()
    expect(completed == line + rest, f'Tab turns "{line}" into "{completed}"')
os.kill(pid, signal.SIGKILL)
end(True, "Tab completes each line")
