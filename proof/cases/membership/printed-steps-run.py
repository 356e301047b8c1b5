"""A member that has exited names the steps on its files. No counterpart in etcd.

Each must work as it is printed, in any directory, also with a --wal-dir and with spaces in the paths.
"""

# @Covers(seconds = 40, paths = {"cli/directory/", "startup/Remedy"})

import json
import re
import shutil
from pathlib import Path

from harness import BIN, EXISTING, Process, end, expect, kill, members, require, run, serving, until, wipe


def paste(pattern: str) -> None:
    m3.expect(until(m3.exited, 60), "does not exit")
    lines = [json.loads(line) for line in m3.log().splitlines() if line.startswith("{")]
    texts = [str(value) for line in lines for value in line.values()]
    commands = m3.expect(re.findall(pattern, "\n".join(texts)), f"prints no {pattern}")
    run("sh", "-c", f"cd / && {BIN}/{commands[-1]}").expect()


def lose_disks() -> None:
    wipe(m3)
    shutil.rmtree("my log")


m1, m2, m3 = members(3)
m3.data, m3.flags = Path("my data"), ("--wal-dir=my log",)
serving(m1.start(), m2.start(), m3.start())
m1.write("kept")
lose_disks()
m3.require(until(m3.start(cluster=[m3]).exited, 60), "runs although it was wiped")

kill(m1, m2)  # its verdict stands without the others
m3.start(cluster=[m3])
paste("run: (binnacle set-aside guard.json .*)")
m3.start(cluster=[m3])
m3.expect(until(lambda: m3.page("/readyz") == "ok\n", 60), "does not use its data")
lose_disks()

serving(m1.start(), m2.start())
m3.start(cluster=[m3])
paste("'(binnacle set-aside member .*?)' on its host")
for kept in "my data/quarantine-*/member/snap/db", "my log.quarantine-*/*.wal":
    expect(list(Path().glob(kept)), f"there is no {kept}")
Process("replace").launch([BIN / "binnacle", "member", "replace", "m3", m1.endpoints])
require(until(lambda: m1.listing(m3).get("isLearner"), 90), "no learner was added")
m3.start(EXISTING)
m3.expect(until(lambda: m3.has("kept"), 90), "does not serve as a new member")
end(True, "the printed steps bring the member back")
