"""A member serves on a later JDK that has dropped some of its tuning options, and still reports a mistyped option.

NEWER_JDK may name such a JDK. Otherwise a script around today's stands in for one. It does not apply to real etcd.
"""

# @Covers(seconds = 12, paths = {"bin/.jdk", "bin/.host", "bin/etcd"})

import os
from pathlib import Path

from harness import ROOT, SCRATCH, Member, end, run, tool

home = Path(os.environ.get("NEWER_JDK", SCRATCH / "jdk"))
if "NEWER_JDK" not in os.environ:
    java = run("bash", "-c", '. "$0"; find_java', ROOT / "bin/.jdk").require().strip()
    (home / "bin").mkdir(parents=True)
    (home / "release").write_text('JAVA_VERSION="99"\n')
    (home / "bin/java").write_text(f"""#!/bin/sh
case $* in
  *ProfileDelayFactor*) echo 'Unrecognized VM option' && exit 1 ;;
  *PrintFlagsFinal*) '{java}' "$@" | grep -v ProfileDelayFactor ;;
  *) exec '{java}' "$@" ;;
esac
""")
    (home / "bin/java").chmod(0o755)

variables = {"JAVA_HOME": str(home), "BINNACLE_AOT": "off"}
member = Member(1, env=variables, timeout=30).start()
member.expect(member.comes_up(), "does not start")
member.write()
tool("etcd", "--version", env=variables | {"BINNACLE_JAVA_OPTS": "-XX:+UseSerialCG"}).expect(1, "UseSerialCG")
end(True, "it serves, and names a mistyped option")
