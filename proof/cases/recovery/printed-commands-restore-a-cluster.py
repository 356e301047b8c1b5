"""Three lost members come back by commands that are pasted whole: doctor's, and the two that the first restore prints.

Each host is a folder with the settings of the installed services. Names and addresses come from the backup.
"""

# @Covers(seconds = 26, paths = {"tools/etcdbrctl/src/main", "tools/console/src/main", "lib/kubernetes/src/main",
#     "harness/console"})

import re
import shlex
from pathlib import Path

from harness import BIN, SCRATCH, Member, Result, end, expect, members, run, serving, tool, wipe

three = members(3)
for each in three:
    each.data = Path(f"{each.name}/var/lib/etcd")
    settings = Path(f"{each.name}/etc/etcd")
    settings.mkdir(parents=True)
    (settings / "etcd.env").write_text(f"ETCD_NAME={each.name}\n")
    (settings / "etcdbrctl.env").write_text(f"ETCDBRCTL_FLAGS=--store='{SCRATCH}/the store' {three[0].endpoints}\n")


def start_all() -> None:
    started = [each.start() for each in three]
    serving(*[each.up() for each in started])


def paste(host: Member, command: str) -> Result:
    program = shlex.quote(str(BIN / "etcdbrctl"))
    return run("sh", "-c", f'etcdbrctl() {{ {program} "$@" --host-root={host.name}; }}; {command}', seconds=180)


def commands(printed: str) -> list[str]:
    return re.findall(r"(?m)^ +(etcdbrctl .*)$", printed)


start_all()
three[0].write("/a", "kept")
paste(three[0], "etcdbrctl snapshot --once").expect()
wipe(*three)

first = commands(tool("binnacle", "doctor", three[0].endpoints).expect(1))
expect(len(first) == 1, f"doctor prints {first}")
others = commands(paste(three[0], first[0]).expect())
expect(len(others) == 2, f"the first restore prints {others}")
for host, command in zip(three[1:], others, strict=True):
    paste(host, command).expect()

start_all()
found = [each.get("/a") for each in three]
end(found == ["kept"] * 3 and len(three[2].members()) == 3, f"the restored members read {found}")
