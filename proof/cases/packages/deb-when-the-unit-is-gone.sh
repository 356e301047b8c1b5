#!/bin/bash
# apt removes etcd-server and its unit before our package runs, and that may have been months ago. The unit's links stay.
# Unless the unit was saved, no member may start: it would have other settings, or be one that was retired.
# No counterpart in etcd. Exit 0: right, 1: wrong, 2: not set up.
# shellcheck source=proof/cases/packages/case.bash
. "$(dirname "$(readlink -f "$0")")/case.bash"
install_another_etcd_server
install_our_deb
! is_enabled || wrong "a unit with other settings starts at the next boot"
[ ! -e "$r/etc/systemd/system/etcd.service" ] || wrong "a unit was made up"
! may_found || wrong "the member may found a store"
grep -q 'its unit is gone' "$d/log" || wrong "the operator was not told"
echo "right: no member starts with other settings"
