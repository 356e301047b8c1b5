#!/bin/bash
# Configuration management often writes its unit before it installs the package. That is no takeover, so the new member
# must be free to found its store.
# No counterpart in etcd. Exit 0: right, 1: wrong, 2: not set up.
# shellcheck source=proof/cases/packages/case.bash
. "$(dirname "$(readlink -f "$0")")/case.bash"
unit ExecStart=/usr/bin/etcd >"$r/etc/systemd/system/etcd.service"
inside systemctl enable etcd
install_our_deb
may_found && is_enabled || wrong "the new member cannot start"
echo "right: the new member may found its store"
