package io.binnacle.prove.packages;

import java.io.IOException;
import java.nio.file.Path;

/** The image as Docker and a scanner see it. Debian's engine runs in namespaces of its own, with no route out. */
record DockerProof(Path directory, Built release) {

    void run() throws IOException {
        String found = Shell.run(
                "SYFT_CHECK_FOR_APP_UPDATE=false \"$1\" --quiet --output purls \"docker-archive:$2\"",
                Shell.tool("syft", "syft"),
                release.server(".oci.tar"));
        Claim.contains("the scanner's list", found, "pkg:deb/debian/libc6@", "distro=debian-13", "netty-handler@");

        Shell.unpack("containerd", directory);
        Shell.unpack("docker.io", directory);
        String said = Shell.run(
                "cd \"$1\" && unshare --net --pid --kill-child --mount-proc bash -euo pipefail -c \"$5\" bash \"$@\"",
                directory,
                release.server(".oci.tar"),
                release.server(".tar.gz"),
                Shell.tool("docker-compose", "docker-compose=2"),
                """
                ip link set lo up && mount -t tmpfs run /run && mount -t tmpfs opt /opt
                mkdir upper work && mount -t overlay -o lowerdir=/etc,upperdir=upper,workdir=work etc /etc
                ln -s "$(command -v iptables-legacy)" usr/bin/iptables
                export PATH=$1/usr/bin:$1/usr/sbin:$PATH HOME=$1 DOCKER_HOST=unix:///run/docker.sock
                dockerd --data-root "$1/docker" --storage-driver vfs --config-file <(echo {}) >log 2>&1 &
                curl -fsS --retry 7 --retry-all-errors --unix-socket /run/docker.sock localhost/_ping >&2 || ! cat log >&2
                docker load --input "$2" >&2
                tar -xOf "$3" --wildcards '*/compose.yaml' >compose.yaml
                "$4" up --wait --pull never >&2
                curl -fsS 127.0.0.1:2379/v3/kv/put -d '{"key": "aw==", "value": "a2VwdA=="}' >&2
                "$4" down >&2
                "$4" up --wait --pull never m2 m3 >&2
                "$4" exec -T m3 etcdctl get k
                "$4" down >&2
                """);
        Claim.equal("what two of the three members serve", said, "k\nkept");
    }
}
