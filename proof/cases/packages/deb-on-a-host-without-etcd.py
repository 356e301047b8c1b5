"""Configuration management often writes its unit before it installs the package.

That is no takeover, so the new member must be free to found its store.
"""

# @Covers(seconds = 12, paths = {"packages/deb/", "packages/.functions", "harness/systems"})

from harness import end, expect
from harness.systems import OWN_UNIT, System, unit

system = System("apt-get")
system.write(OWN_UNIT, unit("ExecStart=/usr/bin/etcd"))
system.run("systemctl enable etcd").require()
system.install_our_deb()
expect(system.may_found() and system.is_enabled(), "the new member cannot start")
end(True, "the new member may found its store")
