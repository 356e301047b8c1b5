"""One of three voters is lost while a standby has the only place for a learner. `member replace` must still succeed."""

# @Covers(seconds = 73, paths = {"cli/member", "member/safety/standby"})

from harness import BIN, EXISTING, Process, cluster, end, memory, until, wipe
from harness.standbys import Standby

m1, m2, m3 = cluster(3, env=memory(512), timeout=20)
far = Standby(4, env=memory(512))
far.join(m1)
wipe(m3)
m1.write(seconds=60)

replace = Process("replace").launch([BIN / "binnacle", "member", "replace", "m3", m1.endpoints, "--dial-timeout=20s"])
until(lambda: replace.exited() or replace.logged("Waiting for m3"), 90)
replace.expect(replace.logged("Waiting for m3"), "does not wait for the successor")
m3.start(EXISTING, next(word for word in replace.log().split() if word.startswith("--initial-cluster=")))
replace.expect(until(replace.exited, 120) and replace.logged("m3 is a healthy voter"), "does not finish")
far.follows()
learners = [bool(each.get("isLearner")) for each in m1.members()]
end(sorted(learners) == [False, False, False, True], f"{learners.count(False)} voters, of {len(learners)} members")
