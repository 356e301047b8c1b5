"""A snapshot is restored on one host after the other, with the cluster's own token, as with Ansible's "serial: 1".

While old members run, a restored one may exit. Once all three are restored and started again, the cluster must serve:
no old data is left anywhere.
"""

from harness import cluster, end, until

m1, m2, m3 = three = cluster(3)
m1.write("saved")
m1.save("saved.db")
m1.keep_writing(3)
for each in m1, m2:
    each.restore("saved.db")
    until(each.start().exited, 6)
m3.restore("saved.db")
for each in m3, m1, m2:
    if each.exited():
        each.start()
m1.expect(until(lambda: all(each.put() and each.has("saved") for each in three), 30), "or another does not serve")
end(True, "all three serve")
