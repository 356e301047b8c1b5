"""dpkg forgets a removed etcd-server that has neither configuration files nor a removal script.

Only the link that enabled its unit stays, and that must not start our unit on an empty store.
"""

# @Covers(seconds = 12, paths = {"packages/deb/", "packages/.functions", "harness/systems"})

from harness import end, expect
from harness.systems import System

system = System("apt-get")
system.install_another_etcd_server()
system.run("dpkg --purge etcd-server").require()
system.install_our_deb()
expect(not system.is_enabled(), "a unit with other settings starts at the next boot")
expect(not system.may_found(), "the member may found a store")
end(True, "no member starts with other settings")
