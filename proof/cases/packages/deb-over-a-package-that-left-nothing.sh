#!/bin/bash
# dpkg forgets a removed etcd-server that has neither configuration files nor a removal script. Only the link that enabled
# its unit stays, and must not start our unit on an empty store.
# No counterpart in etcd. Exit 0: right, 1: wrong, 2: not set up.
# shellcheck source=proof/cases/packages/case.bash
. "$(dirname "$(readlink -f "$0")")/case.bash"
install_another_etcd_server
inside dpkg --purge etcd-server
install_our_deb
! is_enabled || wrong "a unit with other settings starts at the next boot"
! may_found || wrong "the member may found a store"
echo "right: no member starts with other settings"
