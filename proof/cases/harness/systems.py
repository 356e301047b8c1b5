"""A scratch system, and stand-in packages with the checkout's scripts and unit."""

import atexit
import os
from pathlib import Path

from harness.case import ROOT, SCRATCH, restart_under, skip
from harness.processes import Result, run

PACKAGES = ROOT / "packages"
OWN_UNIT, PACKAGED_UNIT = "etc/systemd/system/etcd.service", "usr/lib/systemd/system/etcd.service"


def unit(*service: str) -> str:
    lines = ["[Service]", "Type=notify", *service, "[Install]", "WantedBy=multi-user.target", "Alias=etcd2.service"]
    return "\n".join(lines) + "\n"


def script(name: str) -> str:
    """One of our packages' scripts, as the packager fills it in."""
    text = (PACKAGES / name).read_text().replace("#FUNCTIONS#\n", (PACKAGES / ".functions").read_text())
    return text.replace("@NAME@", "binnacle").replace("@SERVICE@", "etcd.service").replace("@UNITS@", "etcd.service")


class System:
    """An overlay of $ROOT (by default /), which stays unchanged. It has no network, and systemd does not run in it.

    Make it first, since the case starts anew in namespaces of its own.
    """

    def __init__(self, *programs: str) -> None:
        if os.getuid() != 0 or not run("unshare", "--mount", "--net", "true").ok:
            skip("root, and its own namespaces")
        restart_under("unshare", "--mount", "--net")
        run("mount", "--mkdir", "-t", "tmpfs", "layers", "layers").require()
        atexit.register(run, "umount", "--lazy", SCRATCH / "layers")
        self.root = SCRATCH / "layers/system"
        for name in "system", "upper", "work":
            Path("layers", name).mkdir()
        layers = f"lowerdir={os.environ.get('ROOT', '/')},upperdir=layers/upper,workdir=layers/work"
        if not run("mount", "-t", "overlay", "overlay", "-o", layers, self.root).ok:
            skip("overlayfs")
        for name in "run", "dev":
            run("mount", "-t", "tmpfs", name, self.root / name).require()
        self.write("dev/null", "")
        run("mount", "--bind", "/dev/null", self.root / "dev/null").require()
        for program in "systemctl", "systemd-sysusers", *programs:
            if not self.run(f"command -v {program}").ok:
                skip(program)
        if self.run("command -v etcd").ok or self.is_enabled():
            skip("a ROOT without etcd")

    def run(self, line: str) -> Result:
        return run("chroot", self.root, "env", "-i", "PATH=/usr/sbin:/usr/bin", "sh", "-c", line, seconds=240)

    def write(self, path: str, text: str, mode: int = 0o644) -> None:
        file = self.root / path
        file.parent.mkdir(parents=True, exist_ok=True)
        file.write_text(text)
        file.chmod(mode)

    def read(self, path: str) -> str | None:
        file = self.root / path
        return file.read_text() if file.exists() else None

    def is_enabled(self) -> bool:
        return self.run("systemctl is-enabled etcd").ok

    def may_found(self) -> bool:
        """Whether the member may found a store, which it must not after a takeover."""
        additions = (self.root / f"{OWN_UNIT}.d").glob("*.conf")
        return all("Environment=BINNACLE_TAKEOVER=on" not in each.read_text().splitlines() for each in additions)

    def stage_our_files(self) -> None:
        self.write(f"binnacle/{PACKAGED_UNIT}", (PACKAGES / "systemd/etcd.service").read_text())
        self.write("binnacle/usr/lib/sysusers.d/binnacle.conf", (PACKAGES / "systemd/etcd.conf").read_text())

    def _build_deb(self, name: str, *fields: str) -> None:
        usual = ["Version: 1", "Architecture: all", "Maintainer: none <none@localhost>", "Description: stand-in"]
        self.write(f"{name}/DEBIAN/control", "\n".join([f"Package: {name}", *usual, *fields, ""]))
        self.run(f"dpkg-deb -Znone --build /{name}").require()

    def install_our_deb(self) -> str:
        """Returns what the operator is told."""
        self.stage_our_files()
        for name in "preinst", "postinst", "prerm", "postrm":
            self.write(f"binnacle/DEBIAN/{name}", script(f"deb/{name}"), 0o755)
        self._build_deb("binnacle", "Conflicts: etcd-server", "Provides: etcd-server")
        return self.run("apt-get install -y --no-purge /binnacle.deb 2>&1").require()

    def install_another_etcd_server(self) -> str:
        """Installs and enables an etcd-server that is laid out like Percona's, and returns its unit."""
        settings = "/etc/etcd/etcd.conf.yaml"
        theirs = unit("WorkingDirectory=/var/lib/etcd", f"ExecStart=/usr/bin/etcd --config-file {settings}")
        self.write(f"etcd-server/{PACKAGED_UNIT}", theirs)
        self.write(f"etcd-server{settings}", "data-dir: /data/etcd\n")
        self.write("etcd-server/DEBIAN/conffiles", f"{settings}\n")
        (self.root / "etcd-server/var/lib/etcd").mkdir(parents=True)
        self._build_deb("etcd-server")
        self.run("dpkg -i /etcd-server.deb && systemctl enable etcd").require()
        return theirs
