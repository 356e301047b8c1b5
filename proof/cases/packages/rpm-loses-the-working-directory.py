"""The RPMs of Fedora, PostgreSQL and Percona own /var/lib/etcd, and their unit works there.

With the data on another disk that directory is empty, so rpm would erase it. After the manual's dnf line it must be as
it was, or systemd cannot start the member.
"""

from harness import end, expect
from harness.systems import OWN_UNIT, PACKAGED_UNIT, PACKAGES, System, script, unit

DNF = "dnf --assumeyes --releasever=1 install"
SHELL = ["%package -n sh", "Summary: sh", "Provides: /bin/sh", "%description -n sh", "%files -n sh"]
MACROS = "--define='_topdir /made' --define='_rpmfilename %%{name}.rpm' --define='__os_install_post %{nil}'"


def write_spec(name: str, field: str, *rest: str) -> None:
    head = [f"Name: {name}", field, "Version: 1", "Release: 1", "Summary: stand-in", "License: none", "AutoReqProv: no"]
    body = ["%description", "%install", f"cp -a /{name}/. %{{buildroot}}", "%files", f"/{PACKAGED_UNIT}"]
    system.write(f"{name}.spec", "\n".join([*head, *body, *rest, ""]))


system = System("dnf", "rpmbuild")
theirs = unit("WorkingDirectory=/var/lib/etcd/", "ExecStart=/usr/bin/etcd")
system.write(f"etcd/{PACKAGED_UNIT}", theirs)
(system.root / "etcd/var/lib/etcd").mkdir(parents=True)
write_spec("etcd", "", "%dir %attr(750,nobody,root) /var/lib/etcd", *SHELL)
system.stage_our_files()
scripts = [f"%{name}\n{script(f'rpm/{name}').replace('%', '%%')}" for name in ("pre", "posttrans", "preun")]
write_spec("binnacle", "Conflicts: etcd", "/usr/lib/sysusers.d/*", (PACKAGES / "rpm/files").read_text(), *scripts)
system.run(f"rpmbuild -bb --nodeps {MACROS} /etcd.spec /binnacle.spec").require()

system.run(f"{DNF} /made/RPMS/sh.rpm /made/RPMS/etcd.rpm && systemctl enable etcd").require()
directory = system.root / "var/lib/etcd"
before = directory.stat()
system.run(f"{DNF} --allowerasing /made/RPMS/binnacle.rpm").require()
expect(system.read(OWN_UNIT) == theirs and system.is_enabled(), "etcd's unit is not in force")
expect(directory.is_dir(), "the kept unit works in /var/lib/etcd, which rpm has erased")
after = directory.stat()
expect((after.st_uid, after.st_mode) == (before.st_uid, before.st_mode), "/var/lib/etcd has another owner or mode")
expect(not system.may_found(), "the member may found a store")
end(True, "the unit can start")
