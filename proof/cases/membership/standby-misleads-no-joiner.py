"""A member that joins asks the peers in its flags for the member list, and believes the first answer.

A standby that lags must give none, or the new member would take the id of the one that it replaces. A learner of etcd
3.7 fails.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

from harness import BIN, EXISTING, PORT, Member, end, kill, real, serving, until, wipe
from harness.standbys import SHORT_LOG, Standby, fill

FLAGS = ("--max-learners=2", *SHORT_LOG)
far, joiner, voter = Standby(2), Member(3, EXISTING, *FLAGS), Member(4, *FLAGS, program=real(37))
line = far.behind_line(PORT)  # the standby's address sorts before the voter's, so it is asked first
serving(voter.start())
voter.add(joiner, learner=True)
far.join(voter, "--max-learners=2")

kill(far)
fill(voter, 100)
line.rate = 20_000
far.start().receives()
for program in real(37), BIN / "etcd":
    voter.call("cluster/member/remove", ID=voter.listing(joiner)["ID"])
    voter.add(joiner, learner=True)
    joiner.program = program
    joiner.start(cluster=[far, joiner, voter])
    joined = until(lambda: joiner.exited() or joiner.has("k", serializable=True), 40) and not joiner.exited()
    joiner.expect(joined, f"does not join as {program}")
    wipe(joiner)
end(True, "etcd and Binnacle join beside a standby with an old member list")
