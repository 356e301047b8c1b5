"""etcd is restored with its usual flags while a standby is catching up. A learner of etcd 3.7 fails this case.

The standby goes on running, or is frozen meanwhile and then reads old heartbeats. It must send nothing: etcd panics on
a proposal from a member that it does not list. Nor may it acknowledge entries that a leader lacks whose disk was rolled
back.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

import shutil

from harness import Member, end, kill, real, serving, until, wipe
from harness.standbys import SHORT_LOG, Standby, fill

ATTEMPT = "failed to publish local member"
etcd, far = Member(1, program=real(37)), Standby(2)
line = far.behind_line()


def restore_beside_the_standby(frozen: bool) -> None:
    line.rate = 0
    serving(etcd.start(*SHORT_LOG))
    far.join(etcd)
    etcd.save("saved.db")
    kill(far)
    fill(etcd, 50)
    line.rate = 20_000
    far.start().receives()
    if frozen:
        far.pause()
        etcd.keep_writing(3)
    etcd.restore("saved.db")
    serving(etcd.start())
    far.resume()
    before = far.logged(ATTEMPT)
    far.require(until(lambda: etcd.exited() or far.logged(ATTEMPT) >= before + 2, 60), "does not try to publish itself")
    etcd.expect(etcd.put(), f"ends after its restore, beside a {'frozen' if frozen else 'running'} standby")
    wipe(etcd, far)


restore_beside_the_standby(frozen=False)
restore_beside_the_standby(frozen=True)

far = Standby(2)
serving(etcd.start())
far.join(etcd)
kill(etcd)
shutil.copytree(etcd.data, "copy")
serving(etcd.start())
fill(etcd, 1000, 1)
far.follows()
wipe(etcd)
shutil.move("copy", etcd.data)
etcd.start()
until(lambda: etcd.exited() or etcd.put(), 60)
etcd.keep_writing(3)
etcd.expect(etcd.put(), "ends after its disk was rolled back")
end(True, "etcd runs after both restores, and after its disk was rolled back")
