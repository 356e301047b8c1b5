"""In mode full, a cluster that grew from one member is stopped, and restored on its first host as a cluster of one.

That serves and acknowledges a write. Then all hosts are rebooted, and the old members start too. The manual leaves a
restored member to a person: it must not put its data aside by itself. It is a race at the start, so up to eight starts
are tried. No counterpart in etcd.
"""

from pathlib import Path

from harness import EXISTING, FULL, end, expect, kill, members, serving, until

m1, m2, m3 = members(3, env=FULL)
m1.cluster = [m1]
serving(m1.start())
m1.add(m2)
serving(m2.start(EXISTING, cluster=[m1, m2]))
m1.add(m3)
serving(m3.start(EXISTING))
m1.save("saved.db")
m1.write("accident")
m1.keep_writing(5)
kill(m1, m2, m3)
m1.restore("saved.db")
serving(m1.start())
m1.write("acknowledged")
kill(m1)

serving(m2.start(), m3.start())
guard, unjudged = m1.data / "member/guard.json", Path("guard.before")
if guard.exists():
    unjudged.hardlink_to(guard)
for _ in range(8):
    m1.start()
    rejoined = until(lambda: m1.exited() or m1.has("accident"), 30) and not m1.exited() and not m1.has("acknowledged")
    expect(not rejoined, "m1 has rejoined the old cluster by itself, and the write that it had acknowledged is gone")
    if not m1.exited():
        break
    guard.unlink(missing_ok=True)  # undoes this start's verdict
    if unjudged.exists():
        guard.hardlink_to(unjudged)
end(True, f"it is left to a person: {m1.complaint()}")
