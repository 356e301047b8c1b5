"""`check takeover` and `doctor` compare the voters' keys at one revision, and the first says who is still etcd."""

# @Covers(seconds = 30, paths = {"HashComparison", "diagnosis/HashCheck", "etcdctl/CheckTakeover"})

import threading

from harness import BIN, beside, cluster, end, real, stop

PATIENT = "--command-timeout=20s", "--dial-timeout=20s"
m1, m2, m3 = cluster(3, program=real(37))
m3.write("config", "primary=pg1")
m1.insist("kv/compaction", revision=m1.write(), physical=True)
stop(m1)  # the others now answer for that revision from a cache, and m1 does not
m1.program = BIN / "etcd"
m1.start(env={"BINNACLE_AUTOPILOT": "off"}).up()
listed = [each["name"] for each in m1.members()]  # by ids, which follow from the ports
others = ", ".join(name for name in listed if name != "m1")
m1.binnacle("check", "takeover", *PATIENT).expect(0, "already Binnacle: m1\n", f": {others}\n", "have the same keys")

done = threading.Event()


def load() -> None:
    while not done.wait(0.02):
        m2.put()


beside(load)
m1.binnacle("check", "takeover", *PATIENT).expect(0, "still etcd 3.7", "have the same keys")
stop(m3)
m3.alter_database(b"primary=pg1", b"primary=pg3")
m3.start().up()
m1.binnacle("check", "takeover", *PATIENT).expect(1, "blocker: the keys of m3 differ")
m1.binnacle("doctor", *PATIENT).expect(3, "the keys of m3 differ", "binnacle member replace m3", "% full), m2 ")
done.set()
end(True, "both name the etcd member whose keys differ, and see no difference under writes or after a compaction")
