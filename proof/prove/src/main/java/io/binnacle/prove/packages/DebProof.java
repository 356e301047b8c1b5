package io.binnacle.prove.packages;

import io.binnacle.prove.process.ToolRun;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Both Debian packages from installation to purge, on a system that runs systemd and had Debian's own etcd. */
final class DebProof {
    private static final String INSTALL = "dpkg -i /mnt/binnacle_*.deb";
    private static final String OTHERS_FILES = "find /etc /usr -xdev ! -type d ! -name '*-' | sort";

    private final Container system;

    DebProof(Podman podman, Path root, Path packages) {
        // The units' sandboxes and priorities need the two capabilities.
        system = podman.create(
                "--systemd=always",
                "--cap-add=SYS_ADMIN,SYS_NICE",
                "--volume=" + packages + ":/mnt:ro",
                "--rootfs",
                root.toString(),
                "/lib/systemd/systemd",
                "--unit=basic.target");
        podman.run("start", system.id());
        system.await("systemctl is-active basic.target");
    }

    void run(String commit) {
        replaceDebiansEtcd();
        system.sh(OTHERS_FILES + " >/run/before");
        serve(commit);
        checkManuals();
        backUp();
        upgrade();
        purge();
        system.podman().run("stop", system.id());
    }

    private void replaceDebiansEtcd() {
        Claim.contains("beside Debian's etcd", system.sh("! " + INSTALL + " 2>&1"), "conflicts with etcd-");
        system.sh("dpkg --remove etcd-server etcd-client");
        Claim.contains("after its removal", system.sh("! " + INSTALL + " 2>&1"), "etcd-server has not been purged");
        system.sh("dpkg --purge etcd-server etcd-client; ! id etcd && ! command -v java");
    }

    private void serve(String commit) {
        long started = System.nanoTime();
        system.sh(INSTALL + "; ! systemctl is-active etcd");
        // In this mode, the JVM fails unless it can use its cache.
        system.sh("echo BINNACLE_JAVA_OPTS=-XX:AOTMode=on >>/etc/etcd/etcd.env; systemctl enable --now etcd");
        system.putRestartGet("deb", started, () -> system.sh("systemctl restart etcd"));
        Claim.equal("the member's user", system.sh("stat -c %U /proc/" + pid()), "etcd");
        Claim.contains("the member's command line", system.sh("cat /proc/" + pid() + "/cmdline"), "AOTMode=on");
        for (String line : List.of("etcd --version", "etcdctl version", "etcdutl version", "binnacle version")) {
            Claim.contains(line, system.sh("BINNACLE_JAVA_OPTS=-XX:AOTMode=on runuser -u nobody -- " + line), commit);
        }
    }

    private void checkManuals() {
        Claim.contains(
                "man etcd", manual("etcd"), "--listen-client-urls", "BINNACLE_JAVA_OPTS", "ETCD GRPC-PROXY START");
        Claim.contains("man etcdctl", manual("etcdctl"), "ETCDCTL LEASE GRANT", "--command-timeout");
        Claim.contains("man etcdutl", manual("etcdutl"), "ETCDUTL SNAPSHOT RESTORE");
        Claim.contains(
                "man binnacle",
                manual("binnacle"),
                "BINNACLE STATUS",
                "BINNACLE MEMBER REPLACE",
                "BINNACLE CHECK TAKEOVER");
        String completions = system.sh("for file in /usr/share/bash-completion/completions/etcd*"
                + " /usr/share/bash-completion/completions/binnacle; do . $file; done; complete -p");
        Claim.contains("bash's completions", completions, "--data-dir", " etcdctl\n", " etcdutl\n", " binnacle\n");
    }

    private String manual(String command) {
        String page = system.exec("cat", "/usr/share/man/man1/" + command + ".1");
        ToolRun groff =
                ToolRun.of(List.of("groff", "-k", "-man", "-Tascii", "-P-cbou", "-wmac", "-Wbreak"), page, Map.of());
        Claim.equal("groff's warnings", groff.stderr(), "");
        return groff.output();
    }

    private void backUp() {
        system.sh("dpkg -i /mnt/binnacle-etcdbrctl_*.deb; systemctl start etcdbrctl-once.service");
        system.sh("runuser -u etcd -- etcdbrctl verify --store-folder /var/lib/etcdbrctl");
        system.sh("systemctl enable etcdbrctl.service etcdbrctl-once.timer");
    }

    private void upgrade() {
        String before = pid();
        system.sh("echo ETCD_LOG_LEVEL=warn >/etc/etcd/etcd.env; BINNACLE_AOT=off " + INSTALL);
        system.await("[ ! -e /proc/" + before + " ] && systemctl is-active etcd");
        Claim.contains("the upgraded member", system.exec("etcdctl", "get", "greeting"), "greeting");
        Claim.equal("its settings", system.exec("cat", "/etc/etcd/etcd.env"), "ETCD_LOG_LEVEL=warn");
        Claim.equal("its old caches", system.sh("find /usr/lib/binnacle -name '*.aot'"), "");
    }

    private void purge() {
        system.sh("dpkg --purge binnacle binnacle-etcdbrctl; [ ! -e /usr/lib/binnacle ]; [ ! -e /proc/" + pid() + " ]");
        system.sh(OTHERS_FILES + " | diff /run/before -");
        Claim.equal(
                "the owners of data and backups",
                system.sh("stat -c %U /var/lib/etcd/member/snap/db /var/lib/etcdbrctl/* | uniq"),
                "etcd");
    }

    private String pid() {
        return system.sh("systemctl show --property=MainPID --value etcd").strip();
    }
}
