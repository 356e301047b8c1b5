"""Under a host's Java variables, etcdctl prints no more than etcd's.

The command that it runs gets those variables, the locale and any other variable as they were.
"""

# @Covers(seconds = 10, paths = {"bin/.jdk", "bin/.host", "bin/.tool"})

import os

from harness import BIN, end, expect, run, sole

member = sole()
given = dict.fromkeys(["self", "root", "bin", "dist", "mode", "java", "flags", "main", "cache", "tool", "one"], "mine")
given |= {"JAVA_TOOL_OPTIONS": "-XX:+UseG1GC -XX:MaxRAMPercentage=75", "JDK_JAVA_OPTIONS": ""}
given |= {"_JAVA_OPTIONS": "-Xmx1k", "LANG": "xx_XX.UTF-8"}
given |= {name: os.environ[name] for name in ("PATH", "HOME", "JAVA_HOME", "BINNACLE_AOT") if name in os.environ}
for more in {}, {"LC_ALL": "POSIX"}, {"BINNACLE_AOT": "off"}:
    wanted = {f"{name}={value}" for name, value in (given | more).items()}
    done = run("env", "-i", *wanted, BIN / "etcdctl", member.endpoints, "--dial-timeout=30s", "lock", "a", "env")
    seen = {line for line in done.text.splitlines() if not line.startswith(("ETCD_LOCK_", "PWD=", "SHLVL=", "_="))}
    expect(seen == wanted, f"with {more}, these differ: {sorted(seen ^ wanted)}")
end(True, "nothing differs")
