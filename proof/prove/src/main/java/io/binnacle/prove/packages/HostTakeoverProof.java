package io.binnacle.prove.packages;

import io.binnacle.prove.process.Manual;
import java.nio.file.Path;
import java.util.List;

/** Hosts on which real etcd serves under systemd, installed in each usual way, move to Binnacle by the manual. */
record HostTakeoverProof(Podman podman, Path debian, Built release, Path etcd) {
    static final Manual MANUAL = new Manual("docs/operations/packages.md");

    private static final String FILL = "for n in {1..200}; do /media/etcdctl put key$((n % 150)) $n; done";
    /** Every key with its value and revisions, and the member's id, name and addresses. */
    private static final String STATE =
            "/media/etcdctl get --prefix '' -w fields | grep -v RaftTerm && /media/etcdctl member list";

    private static final String WITHOUT_DEBIANS = "dpkg --purge etcd-server etcd-client\n";

    void run() {
        debiansPackage("as it comes", "");
        // Debian 12 has etcd 3.4, to which there is no way back.
        debiansPackage("on a mount point", """
            cp /media/server /usr/bin/etcd && mount -t tmpfs -o uid=etcd,mode=700 data /var/lib/etcd
            echo ETCD_DATA_DIR=/var/lib/etcd >>/etc/default/etcd
            """);
        debiansPackage("with a drop-in", """
            cp /media/server /usr/bin/etcd && install -d -o etcd /home /srv/log /etc/systemd/system/etcd.service.d
            printf '[Service]\\nEnvironment=ETCD_DATA_DIR=/home\\n' >/etc/systemd/system/etcd.service.d/disk.conf
            echo 'DAEMON_ARGS="--wal-dir /srv/log/wal"' >>/etc/default/etcd
            """);
        backToDebiansPackage();
        oneOfThree();
        withoutTheBlock();
        copiedPrograms();
        rpm();
    }

    private void debiansPackage(String how, String setUp) {
        Container host = serving(setUp);
        String state = host.sh(STATE);
        follow(host, "over-deb", state);
        host.sh("apt-get purge etcd-server etcd-client && systemctl daemon-reload && systemctl restart etcd");
        finish(host, "Debian's package " + how + ", and its purge", state);
    }

    private void backToDebiansPackage() {
        Container host = serving("""
            cd /srv && dpkg-deb --raw-extract /etcd-server_*.deb etcd && cp /media/server etcd/usr/bin/etcd
            dpkg-deb -Znone --build etcd && dpkg -i etcd.deb
            """);
        String state = host.sh(STATE);
        follow(host, "over-deb", state);
        host.sh("apt-get install /srv/etcd.deb && [ ! -e /usr/lib/binnacle ] && [ ! -e /etc/default/etcd.distrib ]");
        finish(host, "Debian's package, and back", state);
    }

    /** The block does not begin while another member is down, since it would cost the quorum. */
    private void oneOfThree() {
        Container host = serving("""
            cp /media/server /usr/bin/etcd
            for n in 1 2 3; do
              printf 'ETCD_%s\\n' NAME=m$n DATA_DIR=/var/lib/etcd/m$n \\
                {LISTEN,ADVERTISE}_CLIENT_URLS=http://127.0.0.$n:2379 \\
                {LISTEN,INITIAL_ADVERTISE}_PEER_URLS=http://127.0.0.$n:2380 \\
                INITIAL_CLUSTER=m1=http://127.0.0.1:2380,m2=http://127.0.0.2:2380,m3=http://127.0.0.3:2380 >/srv/m$n
              printf '%s\\n' [Service] Type=notify EnvironmentFile=/srv/m$n ExecStart=/media/server \\
                >/etc/systemd/system/m$n.service
            done
            cp /srv/m1 /etc/default/etcd && systemctl start m2 m3
            """);
        String state = host.sh(STATE);
        host.sh("systemctl stop m3");
        host.await("etcdctl endpoint health");
        host.sh("cd && ! {\n" + MANUAL.commands("over-deb") + "} && [ ! -e /usr/lib/binnacle ]");
        host.sh("systemctl start m3");
        host.await("etcdctl endpoint health --cluster");
        follow(host, "over-deb", state);
        finish(host, "one member of three", state);
    }

    /** Plain apt loses the unit. Both ways out are followed: to the old data, and to an empty store. */
    private void withoutTheBlock() {
        Container host = serving("");
        String state = host.sh(STATE);
        host.sh("apt-get install /mnt/binnacle_*amd64.deb && ! systemctl is-enabled etcd && ! systemctl start etcd");
        host.await("journalctl --unit etcd | grep 'there is no log in /var/lib/etcd/member/wal'");
        host.sh("systemctl stop etcd && [ ! -e /var/lib/etcd/member ] && cd /\n" + MANUAL.commands("unit-from-deb"));
        Claim.equal("the store under the old unit", host.sh(STATE), state.strip());

        host.sh("systemctl stop etcd && mv /var/lib/etcd/default /srv && ! systemctl start etcd");
        host.sh("rm $(journalctl --unit etcd --all | sed -n 's/.*set that in \\([^,]*\\),.*/\\1/p' | tail -n 1)"
                + " && systemctl daemon-reload");
        Claim.equal("the founded store", host.sh("systemctl start etcd && etcdctl get --prefix ''"), "");
        host.sh("systemctl stop etcd && rm -r /var/lib/etcd/default && mv /srv/default /var/lib/etcd");
        host.sh("systemctl start etcd");
        finish(host, "plain apt, and its advice", state);
    }

    /** A hardened unit, whose data directory is etcd's default. */
    private void copiedPrograms() {
        Container host = serving(WITHOUT_DEBIANS + """
            cp /media/server /usr/local/bin/etcd && cp /media/etcdctl /usr/local/bin && install -d -o nobody /srv/etcd
            printf '%s\\n' [Service] Type=notify User=nobody WorkingDirectory=/srv/etcd MemoryDenyWriteExecute=yes \\
              'ExecStart=/usr/local/bin/etcd --name s1' [Install] WantedBy=multi-user.target >/etc/systemd/system/etcd.service
            """);
        String state = host.sh(STATE);
        String pid = host.sh("systemctl show --property=MainPID --value etcd").strip();
        host.sh("dpkg -i /mnt/binnacle_*amd64.deb && dpkg --purge binnacle && kill -0 " + pid);
        host.sh("cd && ! {\n" + MANUAL.commands("over-programs") + "}");
        host.await("journalctl --unit etcd | grep 'set MemoryDenyWriteExecute=no'");
        host.sh("sed -i s/=yes/=no/ /etc/systemd/system/etcd.service; systemctl daemon-reload; systemctl start etcd");
        requireBinnacle(host, state);
        host.sh("mv /usr/local/bin/etcd{.~1~,} && systemctl restart etcd");
        finish(host, "copied programs, and back", state);
    }

    /**
     * Debian's own dnf and rpm, with a package that is laid out like Fedora's, and one that stands for the system. The
     * data is on another disk, so the working directory is empty.
     */
    private void rpm() {
        Shell.run("""
            printf '%s\\n' [Service] Type=notify User=etcd WorkingDirectory=/var/lib/etcd ExecStart=/usr/bin/etcd \\
              EnvironmentFile=-/etc/etcd/etcd.conf [Install] WantedBy=multi-user.target >"$1/srv/etcd.service"
            cat >"$1/srv/spec" <<END
            Name: etcd
            Version: 3.7
            Release: 1
            Summary: etcd
            License: Apache-2.0
            AutoReqProv: no
            %description
            %package -n system
            Summary: system
            Provides: /bin/sh, findutils, glibc = 2.28, libgcc_s.so.1()(64bit), systemd
            %description -n system
            %install
            install -D $2/server %buildroot/usr/bin/etcd && cp $2/etcdctl %buildroot/usr/bin
            install -D -m 644 $1/srv/etcd.service -t %buildroot/usr/lib/systemd/system
            mkdir -p %buildroot/etc/etcd %buildroot/var/lib/etcd
            echo ETCD_DATA_DIR=/var/lib/etcd/default.etcd >%buildroot/etc/etcd/etcd.conf
            %preun
            systemctl --no-reload disable --now etcd
            %files
            /usr/bin/*
            /usr/lib/systemd/system/*
            %config(noreplace) /etc/etcd
            %dir %attr(700,etcd,root) /var/lib/etcd
            %files -n system
            END
            rpmbuild -bb --define="_topdir $1/srv" --define='_binary_payload w0.ufdio' "$1/srv/spec"
            """, debian, etcd);
        Container host = serving(WITHOUT_DEBIANS + """
            useradd --system --gid nogroup etcd && install -d -o etcd /srv/disk /etc/dnf
            printf '[main]\\nassumeyes=1\\n' >/etc/dnf/dnf.conf && dnf install /srv/RPMS/*/*.rpm
            printf 'ETCD_%s\\n' NAME=fedora DATA_DIR=/srv/disk >>/etc/etcd/etcd.conf
            """);
        String state = host.sh(STATE);
        follow(host, "over-rpm", state);
        String pid = host.sh("systemctl show --property=MainPID --value etcd").strip();
        host.sh("dnf reinstall /mnt/binnacle-1*x86_64.rpm && dnf check && [ ! -e /proc/" + pid + " ]");
        host.sh("dnf install /mnt/binnacle-[ce]*x86_64.rpm && systemctl start etcdbrctl-once");
        host.sh("binnacle-console get key1 && dnf remove 'binnacle*' && ! ls -d /usr/lib/binnacle*");
        host.sh("dnf install /srv/RPMS/*/etcd*.rpm && systemctl start etcd");
        finish(host, "an RPM, and back", state);
    }

    private Container serving(String setUp) {
        Path root = debian.resolveSibling("host");
        Shell.run("rm -rf \"$2\" && cp -a \"$1\" \"$2\" && cd \"$2\" && apt-get download etcd-server", debian, root);
        Container host = podman.boot(
                root,
                "--env=BINNACLE_AOT=off",
                "--volume=" + release.directory() + ":/mnt:ro",
                "--volume=" + etcd + ":/media:ro");
        host.sh("""
            echo 'APT::Get::Assume-Yes "true";' >/etc/apt/apt.conf.d/yes
            echo 'Defaults env_keep += BINNACLE_AOT' >>/etc/sudoers && ln -s /mnt/* ~
            """ + setUp + "systemctl daemon-reload && systemctl enable --now etcd && " + FILL);
        return host;
    }

    private static void follow(Container host, String block, String state) {
        host.sh("cd\n" + MANUAL.commands(block));
        host.sh("! systemctl show --property=Environment etcd | grep BINNACLE_TAKEOVER");
        requireBinnacle(host, state);
    }

    private static void requireBinnacle(Container host, String state) {
        host.await("systemctl is-active etcd");
        for (String line : List.of("binnacle status", "etcdctl version"))
            Claim.contains(line, host.sh(line), "Binnacle");
        Claim.equal("the store under Binnacle", host.sh(STATE), state.strip());
        Claim.contains("the snapshot", host.sh("etcdutl snapshot status -w json ~/before.db"), "\"revision\":201");
    }

    private void finish(Container host, String what, String state) {
        host.sh("systemctl is-enabled etcd");
        Claim.equal("the store after " + what, host.sh(STATE), state.strip());
        podman.run("rm", "--force", "--time=0", host.id());
        System.out.println(what + ": every key is there");
    }
}
