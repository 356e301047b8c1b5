package io.binnacle.prove.packages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.base.Release;
import java.io.IOException;
import java.util.List;

/** The images, loaded and run by podman. */
record ImageProof(Podman podman, Built packages) {
    private static final String HOME = "/usr/lib/binnacle/";

    void run() throws IOException {
        long started = System.nanoTime();
        String image = podman.load(packages.server(".oci.tar"));
        Claim.contains("the image's name", image, "/etcd:" + Release.ETCD + "-");
        // As in kubeadm's pods: the image's user, a command without a path, flags for the defaults, and TLS.
        Container member = podman.create(
                "--cap-drop=all",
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
        Claim.contains("the member's libraries", member.proc("maps"), "netty_tcnative");
        member.exec("etcdctl", "snapshot", "save", "/tmp/sauvé");
        member.exec("etcdutl", "snapshot", "restore", "/tmp/sauvé", "--data-dir=/tmp/restored");
        backUp(member);
        member.stopMember();
        withShell();
    }

    private void backUp(Container member) throws IOException {
        String volume = "--volume=backups:/var/lib/etcdbrctl";
        String store = "--store-folder=/var/lib/etcdbrctl";
        podman.create(
                        "--network=container:" + member.id(),
                        "--user=nonroot",
                        volume,
                        podman.load(packages.backup(".oci.tar")),
                        "etcdbrctl",
                        "snapshot",
                        "--once",
                        "--compress-snapshots",
                        "--compression-policy=zstd",
                        store)
                .runToEnd();
        podman.create(
                        "--user=nonroot",
                        volume,
                        podman.load(packages.backup("-shell.oci.tar")),
                        "sh",
                        "-c",
                        "etcdbrctl verify " + store)
                .runToEnd();
    }

    private void withShell() throws IOException {
        long started = System.nanoTime();
        Container member = podman.create(
                "--user=4321",
                "--read-only",
                "--env=BINNACLE_JAVA_OPTS=-Xmx300m  -Xss1m",
                podman.load(packages.server("-shell.oci.tar")));
        member.doMainJob("image with a shell", started);
        Claim.contains("the JVM's options", member.proc("cmdline"), "\0-Xmx300m\0-Xss1m\0");
        member.sh("ls /var/lib/etcd/member " + HOME + "{LICENSE,NOTICE,jre/legal/java.base/LICENSE}");
        member.sh("ls " + HOME + "licenses/{EPL-2.0.txt,libc6/copyright,netty-tcnative-boringssl-static/NOTICE.txt}");
        JsonNode bill = new ObjectMapper().readTree(member.exec("cat", HOME + "bom.cdx.json"));
        List<String> listed = bill.path("components")
                .valueStream()
                .map(one ->
                        one.path("name").asText() + "-" + one.path("version").asText())
                .toList();
        Claim.contains("the bill of materials", listed.toString(), "openjdk-", "libc6-", "bash-");
        for (String jar : member.sh("ls " + HOME + "lib/*/ | grep 'jar$' | grep -v ^binnacle-")
                .lines()
                .toList()) {
            Claim.that(listed.stream().anyMatch(jar::startsWith), "the bill of materials lacks " + jar);
        }
        member.stopMember();
    }
}
