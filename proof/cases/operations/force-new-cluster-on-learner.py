"""--force-new-cluster on a learner, the only survivor, gives a cluster of one or fails and leaves its data usable.

etcd 3.7.3 panics ("removed all voters"), but without the flag its learner starts and catches up again. See its pull
13213, and #13848 for a removed member. The short batch interval makes certain what otherwise happens now and then: a
commit of the database between the removal of the last voter and the exit.
"""

import time

from harness import EXISTING, Member, end, sole, stop, until

voter, learner = sole(), Member(2, EXISTING, timeout=30)
learner.cluster = [voter, learner]
voter.write("a")
voter.add(learner, learner=True, seconds=60)
learner.start().up()
time.sleep(2)  # for its database to be committed
stop(learner, voter)
if learner.start("--force-new-cluster", "--backend-batch-interval=1ms").comes_up():
    learner.expect(learner.put("b"), "runs, but takes no write")
    end(True, "the learner is a cluster of one")

refusal = "removed all voters" if learner.logged("removed all voters") else learner.complaint()
voter.start().up()
learner.start().comes_up()
voter.write("b")
learner.expect(not until(learner.exited, 5), f'ends with "{refusal}", and now also without the flag')
learner.expect(learner.has("b", serializable=True), f'ends with "{refusal}", and then lacks a new key')
end(True, f'it ends with "{refusal}", and catches up without the flag')
