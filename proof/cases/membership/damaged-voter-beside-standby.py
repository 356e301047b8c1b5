"""A sole voter with a damaged page serves the rest, also if it has a standby, which cannot repair it.

After a restart it ends, and advises a restore.

No counterpart in etcd.
"""

# @Covers(seconds = 20, paths = {"repair/DamageWatch", "repair/SelfRepair", "startup/RepairingStart"})

from harness import end, kill, sole, until
from harness.standbys import Standby

voter = sole(timeout=5)
database = voter.data / "member/snap/db"
voter.write("/account", "balance=1000000")
for n in range(8):  # so that later writes leave its page alone
    voter.write(f"/other/{n}", "x" * 3000)
Standby(2).join(voter)
voter.require(until(lambda: b"/other/7" in database.read_bytes(), 30), "commits nothing")

with database.open("r+b") as file:  # in place, since the member has the file mapped
    content, at = file.read(), -1
    while (at := content.find(b"balance=", at + 1)) >= 0:
        file.seek(at + len(b"balance="))
        file.write(b"9")
voter.expect(until(lambda: not voter.has("/account"), 30), "serves a wrong value")
voter.expect(until(lambda: voter.logged("/account at revision 2"), 30), "does not name the key")
voter.expect(voter.has("/other/7") and voter.put("/new"), "names the key, but does not serve the rest")

kill(voter)
voter.start()
voter.expect(until(voter.exited, 60), "waits for a repair that nobody can give")
end(voter.logged("restore a backup"), "the voter ends at its next start, and must say what to do")
