"""In mode full, an emptied member that starts with its usual flags comes back by itself, or says why not.

It may exit, or warn of --initial-cluster-token. That must also hold in a cluster that was once recovered. No
counterpart in etcd.
"""

from harness import EXISTING, FULL, cluster, end, kill, serving, tool, until, wipe

m1, m2, m3 = cluster(3, env=FULL)
m1.write("old")
wipe(m2, m3)
kill(m1)
tool("binnacle", "recover", f"--data-dir={m1.data}", "--lost=m2,m3").require()
serving(m1.start())
m1.add(m2)
serving(m2.start(EXISTING, cluster=[m1, m2]))
m1.add(m3)
serving(m3.start(EXISTING))

wipe(m1)
m1.start()
settled = until(lambda: m1.has("old") or m1.exited() or "initial-cluster-token" in "".join(m1.warnings()), 25)
m1.expect(settled, "has neither rejoined nor said why after 25 s")
end(True, "m1 is back, or says why not")
