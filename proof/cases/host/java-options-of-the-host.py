"""The programs start whatever JAVA_TOOL_OPTIONS says, as etcd's do. Our own variable is BINNACLE_JAVA_OPTS.

Hosts, CI runners and Kubernetes namespaces set it for their own Java programs: a collector, or a monitoring agent.
"""

# @Covers(seconds = 12, paths = {"bin/.jdk", "bin/.host", "bin/.tool", "bin/etcd"})

from pathlib import Path

from harness import SCRATCH, end, expect, run, tool

Path("Agent.java").write_text("public class Agent { public static void premain(String options) {} }\n")
Path("manifest").write_text("Premain-Class: Agent\n")
run("sh", "-c", "javac Agent.java && jar cfm agent.jar manifest Agent.class").require()
for option in "-XX:+UseG1GC", "-XX:+UseParallelGC", f"-javaagent:{SCRATCH}/agent.jar":
    for program, word in ("etcd", "--version"), ("etcdctl", "version"):
        done = tool(program, word, env={"JAVA_TOOL_OPTIONS": option}, seconds=30)
        expect(done.ok, f"with {option}, {done}")
end(True, "all start")
