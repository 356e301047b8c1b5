"""Of two standbys only one takes over, also after a restart without the cluster. Old voters that return stop.

No counterpart in etcd.
"""

# @Covers(seconds = 48, paths = {"safety/standby/", "transport/Standby", "member/Standby", "diagnosis/Standby",
#     "harness/standbys"})

from harness import cluster, end, expect, kill, real, serving, stop, tool, until
from harness.standbys import Standby, takeover

TWO_PLACES = "--max-learners=2"


def log_end(refusal: str) -> str:
    """The flag with which a standby tells the other host where its log ends."""
    return refusal.split("host: ")[1].split()[0]


m1, m2 = cluster(2, TWO_PLACES, program=real(37))
older, newer = Standby(3), Standby(4, env={"BINNACLE_AUDIT_LOG": "audit4"})
older.add_to(m1, TWO_PLACES)
older.start(env={"BINNACLE_AUDIT_LOG": "audit3"}).follows()
newer.join(m1, TWO_PLACES)
Standby(5).ask_to_join(m1, TWO_PLACES).expect(1, "no place")
until((older.data / "member/standby").exists, 30)
stop(older)
m1.write("last")
newer.follows()
kill(m1, m2)
newer.admits_lag()

recover_newer = takeover(newer.binnacle("doctor").expect(3, "stop the standby far4", "Writes after"))
kill(newer)
until(older.start().report, 60)
recover_older = takeover(older.binnacle("doctor").expect(3, "stop the standby far3", "Writes after"))
newer_end = log_end(tool(*recover_newer).expect(1, "stop far3 first"))
kill(older)
older_end = log_end(tool(*recover_older, newer_end).expect(1, "far4 has a newer log"))
tool(*recover_newer, older_end).expect(0, "add-standby far3")
serving(newer.start())
expect(newer.has("last") and [each["name"] for each in newer.members()] == ["far4"], newer.members())
tool("binnacle", "audit", "k", "audit3", "audit4").expect(2, "Another history")

m1.start()
m2.start()
expect(until(lambda: m1.exited() and m2.exited(), 60), "the old voters do not stop")
newer.expect(newer.put(), "does not serve after the old voters' return")
end(True, "the newer standby took over, and the old voters stopped")
