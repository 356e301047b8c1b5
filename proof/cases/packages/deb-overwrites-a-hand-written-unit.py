"""Many guides write the unit of a copied etcd to /usr/lib/systemd/system, where no package owns it.

Our Debian package replaces that file. So it must keep the unit in force elsewhere, or keep a copy if another unit is in
force.
"""

# @Covers(seconds = 12, paths = {"packages/deb/", "packages/.functions", "harness/systems"})

from harness import end, expect
from harness.systems import OWN_UNIT, PACKAGED_UNIT, System, unit

system = System("apt-get")
written = unit("ExecStart=/usr/local/bin/etcd --name s1 --data-dir /data/etcd")
system.write(PACKAGED_UNIT, written)
system.run("systemctl enable etcd").require()
system.install_our_deb()
expect(system.read(OWN_UNIT) == written and system.is_enabled(), "the written unit is not in force")
expect(not system.may_found(), "the member may found a store")

system.run("dpkg --purge binnacle").require()
system.write(PACKAGED_UNIT, unit("ExecStart=/opt/etcd"))
system.install_our_deb()
expect(system.read(OWN_UNIT) == written, "a hidden unit has displaced the one in force")
expect("/opt/etcd" in (system.read(f"{OWN_UNIT}.replaced") or ""), "a hidden unit is lost")
end(True, "the member keeps its unit")
