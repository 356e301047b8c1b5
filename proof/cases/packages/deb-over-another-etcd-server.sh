#!/bin/bash
# Not every package named etcd-server has Debian's unit: Percona's starts etcd with --config-file. The unit that the manual
# saves must stay in force, and have its settings and its working directory even after that package's purge.
# No counterpart in etcd. Exit 0: right, 1: wrong, 2: not set up.
# shellcheck source=proof/cases/packages/case.bash
. "$(dirname "$(readlink -f "$0")")/case.bash"
install_another_etcd_server
cp "$r"/{usr/lib,etc}/systemd/system/etcd.service
install_our_deb
inside dpkg --purge etcd-server
cmp -s "$r"/{etcd-server/usr/lib,etc}/systemd/system/etcd.service && is_enabled || wrong "the saved unit is not in force"
[ -e "$r/etc/etcd/etcd.conf.yaml" ] || wrong "the purge has deleted the member's settings"
[ -d "$r/var/lib/etcd" ] || wrong "the unit's working directory is gone"
! may_found || wrong "the member may found a store"
inside dpkg --remove binnacle
may_found && ! try sh -c 'dpkg-divert --list binnacle | grep .' || wrong "our removal has left the guard or a diversion"
echo "right: the member keeps its unit and its settings"
