"""apt removes etcd-server and its unit before our package runs, and that may have been months ago.

The unit's links stay. Unless the unit was saved, no member may start: it would have other settings, or be one that was
retired.
"""

# @Covers(seconds = 12, paths = {"packages/deb/", "packages/.functions", "harness/systems"})

from harness import end, expect
from harness.systems import OWN_UNIT, System

system = System("apt-get")
system.install_another_etcd_server()
told = system.install_our_deb()
expect(not system.is_enabled(), "a unit with other settings starts at the next boot")
expect(system.read(OWN_UNIT) is None, "a unit was made up")
expect(not system.may_found(), "the member may found a store")
expect("its unit is gone" in told, "the operator was not told")
end(True, "no member starts with other settings")
