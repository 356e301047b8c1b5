"""Not every package named etcd-server has Debian's unit: Percona's starts etcd with --config-file.

The unit that the manual saves must stay in force, and keep its settings and its working directory even after that
package's purge.
"""

# @Covers(seconds = 12, paths = {"packages/deb/", "packages/.functions", "harness/systems"})

from harness import end, expect
from harness.systems import OWN_UNIT, System

system = System("apt-get")
saved = system.install_another_etcd_server()
system.write(OWN_UNIT, saved)
system.install_our_deb()
system.run("dpkg --purge etcd-server").require()
expect(system.read(OWN_UNIT) == saved and system.is_enabled(), "the saved unit is not in force")
expect(system.read("etc/etcd/etcd.conf.yaml"), "the purge has deleted the member's settings")
expect((system.root / "var/lib/etcd").is_dir(), "the unit's working directory is gone")
expect(not system.may_found(), "the member may found a store")
system.run("dpkg --remove binnacle").require()
expect(system.may_found(), "our removal has left the guard")
expect(not system.run("dpkg-divert --list binnacle").out, "our removal has left a diversion")
end(True, "the member keeps its unit and its settings")
