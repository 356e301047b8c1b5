"""A standby that is dead, rolled back, wiped or left behind by a restore never disturbs etcd.

It never claims to be current, and comes back by the commands that are named. No counterpart in etcd.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

import shutil

from harness import cluster, end, expect, kill, real, serving, tool, until, wipe
from harness.standbys import Standby

voters, far = cluster(3, program=real(37)), Standby(4)
m1, place = voters[0], f"--data-dir={far.data}"
far.join(m1)
term = m1.put()["header"]["raft_term"]
far.save("saved.db")
kill(far)
shutil.copytree(far.data, "copy")
m1.binnacle("status").expect(0, "standby far4", "does not answer")
m1.binnacle("check", "takeover").expect()
far.start()
m1.keep_writing(1)
far.follows()

for mishap in "rolled back", "wiped":
    old = f"{int(m1.listing(far)['ID']):x}"
    wipe(far)
    if mishap == "rolled back":
        shutil.copytree("copy", far.data)
    far.expect(until(far.start().exited, 60) and far.logged(f"binnacle member replace {old}"), f"was {mishap}")
    if mishap == "rolled back":
        tool("binnacle", "set-aside", "member", place).require()
    m1.binnacle("member", "replace", old, "--wait=1s").expect(1, "--name=far4\n")
    far.start().follows()
m1.binnacle("member", "replace", "far4").expect(0, "healthy standby")
expect(m1.put("later")["header"]["raft_term"] == term, "there was an election")

kill(*voters)
for each in voters:
    each.restore("saved.db")
serving(*[each.start() for each in voters])
far.admits_lag()
advice = far.binnacle("doctor").expect(1, "does not list", "add-standby")
expect("recover" not in advice, "the doctor advises a take-over")
kill(far)
tool("binnacle", "recover", place, "--lost=m1,m2,m3").expect(1, "has a quorum")
tool("binnacle", "set-aside", "member", place).require()
far.join(m1)
end(m1.has("k") and not m1.has("later"), "the standby came back from each mishap")
