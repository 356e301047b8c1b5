"""Two of three members are restored from a snapshot with the cluster's own token, and serve.

The third host was dead, and comes back on its old data. When it has been switched off again, the two must serve, with
a restart at most. etcd does not even stop, provided that the old member's term is no higher.
"""

from harness import cluster, end, kill, serving, until

m1, m2, old = cluster(3)
m1.save("saved.db")
m1.keep_writing(6)
kill(m1, m2, old)
for each in m1, m2:
    each.restore("saved.db")
    each.start()
serving(m1, m2)
m1.write("since")

old.start()
until(lambda: m1.exited() and m2.exited(), 12)
kill(old)
for each in m1, m2:
    if each.exited():
        each.start()
m1.expect(until(lambda: m1.has("since") or m1.exited(), 25) and not m1.exited(), "does not serve")
end(True, "the restored cluster serves")
