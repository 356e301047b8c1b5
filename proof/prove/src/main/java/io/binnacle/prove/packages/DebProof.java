package io.binnacle.prove.packages;

import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The Debian packages from installation to purge, on a system that runs systemd and had Debian's own etcd. */
final class DebProof {
    private static final String INSTALL = "dpkg -i /mnt/binnacle_*amd64.deb";
    private static final String OTHERS_FILES = "find /etc /usr -xdev ! -type d ! -name '*-' | sort";

    private final Container system;

    DebProof(Podman podman, Path root, Path packages) {
        system = podman.boot(root, "--volume=" + packages + ":/mnt:ro");
    }

    void run(String commit) throws IOException {
        consoleBesideDebiansEtcd();
        replaceDebiansEtcd();
        system.sh(OTHERS_FILES + " >/run/before");
        serve(commit);
        checkManuals();
        ownDisk();
        backUp();
        Operator operator = new Operator(system);
        operator.backUpAndRestore("/tmp", line -> operator.exec("etcdbrctl " + line));
        operator.openConsole("binnacle-console", "The member is healthy");
        upgrade();
        purge();
        system.podman().run("stop", system.id());
    }

    private void consoleBesideDebiansEtcd() {
        system.sh("dpkg -i /mnt/binnacle-console_*amd64.deb; systemctl start etcd; etcdctl put greeting theirs");
        Claim.equal("the value in Debian's etcd", new Operator(system).exec("binnacle-console get greeting"), "theirs");
        Claim.contains("man binnacle-console", manual("binnacle-console"), "--allow-writes");
    }

    private void replaceDebiansEtcd() {
        Claim.contains("beside Debian's etcd", system.sh("! " + INSTALL + " 2>&1"), "conflicts with etcd-");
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
                "--allow-writes",
                "BINNACLE MEMBER REPLACE",
                "BINNACLE CHECK TAKEOVER");
        String completions = system.sh("for file in /usr/share/bash-completion/completions/etcd*"
                + " /usr/share/bash-completion/completions/binnacle; do . $file; done; complete -p");
        Claim.contains("bash's completions", completions, "--data-dir", " etcdctl\n", " etcdutl\n", " binnacle\n");
    }

    private String manual(String command) {
        String page = system.exec("zcat", "/usr/share/man/man1/" + command + ".1.gz");
        ToolRun groff =
                ToolRun.of(List.of("groff", "-k", "-man", "-Tascii", "-P-cbou", "-wmac", "-Wbreak"), page, Map.of());
        Claim.equal("groff's warnings", groff.stderr(), "");
        return groff.output();
    }

    private void ownDisk() {
        system.sh("install -d -o etcd /srv/disk; echo ETCD_LOG_OUTPUTS=/srv/disk/log >>/etc/etcd/etcd.env");
        system.sh("systemctl restart etcd && [ -s /srv/disk/log ]");
    }

    private void backUp() {
        system.sh("dpkg -i /mnt/binnacle-etcdbrctl_*amd64.deb; systemctl start etcdbrctl-once.service");
        system.sh("runuser -u etcd -- etcdbrctl verify --store-folder /var/lib/etcdbrctl");
        system.sh("systemctl start etcdbrctl-drill.service");
        system.sh("systemctl enable etcdbrctl.service etcdbrctl-once.timer etcdbrctl-drill.timer");
    }

    private void upgrade() {
        String before = pid();
        system.sh("echo ETCD_LOG_LEVEL=warn >/etc/etcd/etcd.env; BINNACLE_AOT=off " + INSTALL);
        system.await("[ ! -e /proc/" + before + " ] && systemctl is-active etcd");
        Claim.contains("the upgraded member", system.sh("BINNACLE_AOT=off etcdctl get greeting"), "greeting");
        Claim.equal("its settings", system.exec("cat", "/etc/etcd/etcd.env"), "ETCD_LOG_LEVEL=warn");
        Claim.equal("its old caches", system.sh("find /usr/lib/binnacle -name '*.aot'"), "");
    }

    private void purge() {
        system.sh("dpkg --purge binnacle binnacle-etcdbrctl; [ ! -e /usr/lib/binnacle ]; [ ! -e /proc/" + pid() + " ]");
        system.sh(OTHERS_FILES + " | diff /run/before -");
        system.sh("dpkg --purge binnacle-console; [ ! -e /usr/lib/binnacle-console ]");
        Claim.equal(
                "the owners of data and backups",
                system.sh("stat -c %U /var/lib/etcd/member/snap/db /var/lib/etcdbrctl/* | uniq"),
                "etcd");
    }

    private String pid() {
        return system.sh("systemctl show --property=MainPID --value etcd").strip();
    }
}
