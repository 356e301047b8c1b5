#!/bin/bash
# Many guides write the unit of a copied etcd to /usr/lib/systemd/system, where no package owns it. Our Debian package
# replaces that file, so it must keep the unit in force elsewhere, or keep a copy if another unit is in force.
# No counterpart in etcd. Exit 0: right, 1: wrong, 2: not set up.
# shellcheck source=proof/cases/packages/case.bash
. "$(dirname "$(readlink -f "$0")")/case.bash"
unit 'ExecStart=/usr/local/bin/etcd --name s1 --data-dir /data/etcd' | tee "$d/written" >"$r/usr/lib/systemd/system/etcd.service"
inside systemctl enable etcd
install_our_deb
cmp -s "$d/written" "$r/etc/systemd/system/etcd.service" && is_enabled || wrong "the written unit is not in force"
! may_found || wrong "the member may found a store"

inside dpkg --purge binnacle
unit ExecStart=/opt/etcd | install -Dm644 /dev/stdin "$r/usr/lib/systemd/system/etcd.service"
install_our_deb
cmp -s "$d/written" "$r/etc/systemd/system/etcd.service" || wrong "a hidden unit has displaced the one in force"
grep -qs /opt/etcd "$r/etc/systemd/system/etcd.service.replaced" || wrong "a hidden unit is lost"
echo "right: the member keeps its unit"
