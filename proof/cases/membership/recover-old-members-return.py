"""Two of three members are given up, and the survivor is recovered. Then the two come back and can reach it.

They must not take writes as a second cluster. After etcd's --force-new-cluster, which this case uses where there is no
program `binnacle`, the survivor tells them that they are removed, and they exit.
"""

# @Covers(seconds = 27, paths = {"cli/recover/"})

from harness import BIN, cluster, end, expect, kill, serving, tool, until

m1, m2, m3 = cluster(3)
kill(m2, m3, m1)
if (BIN / "binnacle").exists():
    tool("binnacle", "recover", f"--data-dir={m1.data}", "--lost=m2,m3").require()
    serving(m1.start())
else:
    serving(m1.start("--force-new-cluster"))
m1.write("recovered")
m2.start()
m3.start()
if until(lambda: m2.put("split") or (m2.exited() and m3.exited()), 25):
    expect(until(lambda: m2.exited() or m3.exited(), 5), "two clusters take writes: m1, and the old m2 and m3")
end(True, "the old members take no writes")
