#!/bin/bash
# The RPMs of Fedora, PostgreSQL and Percona own /var/lib/etcd, and their unit works there. With the data on another disk that
# directory is empty, so rpm would erase it. After the manual's dnf line it must be as it was, or systemd cannot start the member.
# No counterpart in etcd. Exit 0: right, 1: wrong, 2: not set up.
# shellcheck source=proof/cases/packages/case.bash
. "$(dirname "$(readlink -f "$0")")/case.bash"
need dnf rpmbuild
mkdir -p "$r"/etcd/{var/lib/etcd,usr/lib/systemd/system}
unit WorkingDirectory=/var/lib/etcd/ ExecStart=/usr/bin/etcd >"$r/etcd/usr/lib/systemd/system/etcd.service"
our_files
# spec NAME FIELD
spec() {
  printf '%s\n' "Name: $1" "$2" 'Version: 1' 'Release: 1' 'Summary: stand-in' 'License: none' 'AutoReqProv: no' \
    %description %install "cp -a /$1/. %{buildroot}" %files /usr/lib/systemd/system/etcd.service
}
{
  spec etcd ''
  printf '%s\n' '%dir %attr(750,nobody,root) /var/lib/etcd' '%package -n sh' 'Summary: sh' 'Provides: /bin/sh' '%description -n sh' '%files -n sh'
} >"$r/etcd.spec"
{
  spec binnacle 'Conflicts: etcd' && echo '/usr/lib/sysusers.d/*' && cat "$from/rpm/files"
  for name in pre posttrans preun; do echo "%$name" && script "rpm/$name" | sed 's/%/%%/g'; done
} >"$r/binnacle.spec"
inside rpmbuild -bb --nodeps --define='_topdir /made' --define='_rpmfilename %%{name}.rpm' --define='__os_install_post %{nil}' \
  /etcd.spec /binnacle.spec
dnf=(dnf --assumeyes --releasever=1 install)
inside "${dnf[@]}" /made/RPMS/{sh,etcd}.rpm
inside systemctl enable etcd
before=$(stat -c '%u %a' "$r/var/lib/etcd") || broken "no directory before"
inside "${dnf[@]}" --allowerasing /made/RPMS/binnacle.rpm
cmp -s "$r"/{etcd/usr/lib,etc}/systemd/system/etcd.service && is_enabled || wrong "etcd's unit is not in force"
[ -d "$r/var/lib/etcd" ] || wrong "the kept unit works in /var/lib/etcd, which rpm has erased"
[ "$(stat -c '%u %a' "$r/var/lib/etcd")" = "$before" ] || wrong "/var/lib/etcd has another owner or mode"
! may_found || wrong "the member may found a store"
echo "right: the unit can start"
