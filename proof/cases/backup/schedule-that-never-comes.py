"""Scripts for etcd-backup-restore take one snapshot with a schedule that has no next date (31 February).

That program saves a full snapshot and then ends, with an error. Ours must end too, with any exit code.
"""

from harness import BIN, Process, end, sole, until
from harness.backups import STORE

member = sole()
member.write()
flags = [member.endpoints, STORE, "--schedule=0 0 31 2 *", "--delta-snapshot-period=0s"]
writer = Process("etcdbrctl").launch([BIN / "etcdbrctl", "snapshot", *flags])
until(lambda: writer.logged("verified") or writer.exited(), 180)
writer.expect(until(writer.exited, 20), "still runs 20 s after its only snapshot")
end(True, "it ends")
