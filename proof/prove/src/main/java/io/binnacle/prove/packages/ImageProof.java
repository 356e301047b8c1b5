package io.binnacle.prove.packages;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.base.Release;
import io.binnacle.prove.process.Texts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The images, loaded and run by podman. */
record ImageProof(Podman podman, Built packages) {
    private static final String HOME = "/usr/lib/binnacle/";

    private static final String BACKUPS = "--volume=backups:/var/lib/etcdbrctl";

    void run() throws IOException {
        long started = System.nanoTime();
        String image = podman.load(packages.server(".oci.tar"));
        Claim.contains("the image's name", image, "/etcd:" + Release.ETCD + "-");
        // As in kubeadm's pods: the image's user, a command without a path, flags for the defaults, and TLS.
        Container member = podman.create(
                "--cap-drop=all",
                "--env=JAVA_TOOL_OPTIONS=-XX:+UseZGC",
                "--entrypoint=etcd",
                image,
                "--data-dir=/var/lib/etcd",
                "--listen-client-urls",
                "http://127.0.0.1:2379",
                "--advertise-client-urls=http://127.0.0.1:2379",
                "--peer-auto-tls",
                "--listen-peer-urls=https://127.0.0.1:2380",
                "--initial-advertise-peer-urls=https://127.0.0.1:2380",
                "--initial-cluster=default=https://127.0.0.1:2380");
        member.doMainJob("image", started);
        Claim.that(member.attempt("sh", "-c", ":").exit() != 0, "the plain image has a shell");
        Claim.contains("the member's libraries", member.proc("maps"), "netty_tcnative", ".aot");
        member.exec("etcdctl", "snapshot", "save", "/tmp/sauvé");
        member.exec("etcdutl", "snapshot", "restore", "/tmp/sauvé", "--data-dir=/tmp/restored");
        new Operator(member).openConsole("binnacle console", "The member is healthy");
        member.stopMember();
        withShell();
    }

    private void backUp(Container member) throws IOException {
        Operator operator = new Operator(member);
        String image = podman.load(packages.backup(".oci.tar"));
        String store = " --store-folder=/var/lib/etcdbrctl/store";
        operator.backUpAndRestore(
                "/var/lib/etcdbrctl",
                line -> sidecar(member, image + " etcdbrctl " + line).runToEnd());
        sidecar(member, podman.load(packages.backup("-shell.oci.tar")) + " env etcdbrctl verify" + store)
                .runToEnd();
        operator.openConsole(sidecar(member, podman.load(packages.console(".oci.tar")) + " binnacle-console" + store));
    }

    /** Another container of the member's pod, under Kubernetes' restricted rules. */
    private Container sidecar(Container member, String line) {
        String rules = "--read-only --cap-drop=all --security-opt=no-new-privileges";
        return podman.create(String.join(" ", "--network=container:" + member.id(), Operator.USER, BACKUPS, rules, line)
                .split(" ", -1));
    }

    private void withShell() throws IOException {
        long started = System.nanoTime();
        Container member = podman.create(
                Operator.USER,
                BACKUPS,
                "--read-only",
                "--env=BINNACLE_JAVA_OPTS=-Xmx300m  -Xss1m",
                podman.load(packages.server("-shell.oci.tar")));
        member.doMainJob("image with a shell", started);
        backUp(member);
        member.sh("export JAVA_TOOL_OPTIONS=x; [ \"$(etcdctl lock a env | grep 'JAVA_T\\|LC_')\" = JAVA_TOOL_OPTIONS=x"
                + " ]");
        Claim.contains("the JVM's options", member.proc("cmdline"), "\0-Xmx300m\0-Xss1m\0");
        member.sh("ls /var/lib/etcd/member " + HOME + "{LICENSE,NOTICE,jre/legal/java.base/LICENSE}");
        member.sh("ls " + HOME + "licenses/{EPL-2.0.txt,libc6/copyright,netty-tcnative-boringssl-static/NOTICE.txt}");
        JsonNode bill = Texts.json(member.exec("cat", HOME + "bom.cdx.json"));
        List<String> listed = bill.path("components")
                .valueStream()
                .map(one ->
                        one.path("name").asText() + "-" + one.path("version").asText())
                .toList();
        Claim.contains(
                "the bill of materials",
                listed.toString(),
                "openjdk-",
                "libc6-",
                "bash-",
                "ca-certificates-",
                "preact-",
                "uplot-");
        for (String jar : member.sh("ls " + HOME + "lib/*/ | grep 'jar$' | grep -v ^binnacle-")
                .lines()
                .toList()) {
            Claim.that(listed.stream().anyMatch(jar::startsWith), "the bill of materials lacks " + jar);
        }
        member.stopMember();
    }

    /** Under QEMU, which is registered only within a user namespace. That needs Linux 6.7. */
    void onArm(Path directory) throws IOException {
        Path root = directory.resolve("arm");
        Container unstarted = podman.create(podman.load(packages.find("binnacle-[0-9]*arm64.oci.tar")));
        podman.run("export", "--output=" + root + ".tar", unstarted.id());
        String said = Shell.run("""
            mkdir -p "$1"/{dev,proc} && tar -C "$1" -xf "$1.tar"
            unshare --map-root-user --net --pid --kill-child --mount-proc="$1/proc" bash -euc "$3" "$1" "$2"
            """, root, Shell.unpack("qemu-user-static", directory), """
            ip link set lo up && mount --rbind /dev "$0/dev" && mount -t binfmt_misc none /mnt
            echo ':arm:M:18:\\xb7\\x00::'"$1/qemu-aarch64-static:F" >/mnt/register
            export BINNACLE_JAVA_OPTS=-XX:TieredStopAtLevel=1
            exec 3< <(chroot "$0" etcd 2>&1 | tee -p "$0.log")
            grep -q 'ready to serve client requests' <&3 || { cat "$0.log"; exit 1; }
            chroot "$0" etcdctl --dial-timeout=2m --command-timeout=2m put greeting hello
            chroot "$0" binnacle --dial-timeout=2m --command-timeout=2m get greeting
            """);
        Claim.equal("what the tools for Arm print", said, "OK\nhello");
    }
}
