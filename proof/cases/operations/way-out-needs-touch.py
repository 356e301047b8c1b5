"""One member of three is dead, and another's directory is moved to a new disk. etcd serves.

A member that waits instead must say that this lasts, and print a command that ends the wait. The image must have that
command: there is no shell and no "touch" in it.
"""

# @Covers(seconds = 25, paths = {"member/safety/guard", "cli/directory"})

import re
import shlex
from pathlib import Path

from harness import BIN, Member, end, expect, members, require, run, stop, until


def readiness(member: Member, awaited: str) -> str:
    return until(lambda: page if re.search(awaited, page := member.page("/readyz")) else "", 90) or ""


first, moved, _ = members(3, timeout=30)
first.start()
moved.start()
require(readiness(first, "^ok") and readiness(moved, "^ok"), "the cluster did not start")
first.write("a")
until((moved.data / "member/guard.json").exists, 5)  # etcd has no such file
stop(moved)
run("cp", "-a", moved.data, "new disk").require()
moved.data = Path("new disk")
said = readiness(moved.start(), "^ok|a restart of")
if said == "ok\n":
    end(True, "the cluster serves")

moved.expect("does not end by itself" in said and "run: " in said, f"neither serves nor names a way out: {said}")
line = said.split("run: ")[1].splitlines()[0]
program, *words = shlex.split(line)
expect(program == "binnacle", f'it waits for "{line}", but the image has no {program}')
run("env", "--chdir=/", BIN / program, *words).expect()
moved.expect(readiness(moved, "^ok") and moved.has("a"), f'does not serve its key after "{line}"')
end(True, f'it serves after "{line}"')
