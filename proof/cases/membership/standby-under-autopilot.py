"""The autopilot's mode full promotes a learner, but neither a standby nor its successor after a wipe.

One that is promoted by hand is a voter like any other. No counterpart in etcd.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

from harness import EXISTING, FULL, Member, cluster, end, expect, kill, real, serving, until, wipe
from harness.standbys import Standby

TWO_PLACES, IMPATIENT = "--max-learners=2", FULL | {"BINNACLE_AUTOPILOT_PATIENCE": "1s"}
(m1,), far = cluster(1, TWO_PLACES, env=IMPATIENT), Standby(2, env=IMPATIENT)
far.join(m1, TWO_PLACES)
old = m1.listing(far)["ID"]
wipe(far)
far.start().follows()
expect(m1.listing(far)["ID"] != old, "the wiped standby has kept its id")
expect("promote" not in m1.binnacle("doctor").text, "the doctor advises a promotion")

learner = Member(3, EXISTING, TWO_PLACES, program=real(37))
m1.add(learner, learner=True)
learner.start(cluster=[m1, far, learner])
expect(until(lambda: "isLearner" not in m1.listing(learner), 60), "the later learner is not promoted")
expect(m1.listing(far).get("isLearner"), "the standby was promoted")
far.compares(m1, "hashesAgreed")

m1.insist("cluster/member/promote", 30, ID=m1.listing(far)["ID"])
serving(far)
expect(until(lambda: m1.listing(far).get("clientURLs") == [far.url], 30), "the new voter is hidden from clients")
expect("far2 was a standby, and votes now" in m1.binnacle("doctor").text, "the doctor does not mention the promotion")
m1.binnacle("member", "remove-standby", "far2").expect(1, "no single standby", "give its id")
kill(far, learner)
serving(far.start())
name = m1.listing(far)["name"]
end(name == "far2", f"only a person has promoted the standby, which is now {name}")
