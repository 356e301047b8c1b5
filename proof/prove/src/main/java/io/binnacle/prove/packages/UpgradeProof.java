package io.binnacle.prove.packages;

import io.binnacle.prove.process.Repository;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;

/** Three hosts under systemd go from the Debian package of the last release to the new one, one by one, and back. */
record UpgradeProof(Podman podman, Path debian, Built release) {
    /** The commit of the last release. */
    private static final String LAST = "730d938";

    private static final String ENDPOINTS = "127.0.0.1:2379,127.0.0.2:2379,127.0.0.3:2379";
    /** Runs etcd's own client, which starts quickly. */
    private static final String WRITER = """
        until [ -e /run/stop ]; do
          key=k$((++n))
          if etcdctl put $key $key >/dev/null; then echo $key >>/run/acknowledged; else echo $key >>/run/failed; fi
        done
        touch /run/stopped
        """;

    /** The Debian package and the images of the last release, which are built once. */
    static Built earlier(Path scratch) {
        Path earlier = Repository.root().resolve("proof/prove/target/" + LAST);
        Shell.run("""
            ! compgen -G "$2/*-shell.oci.tar" || exit 0
            git clone --quiet . "$1" && git -C "$1" checkout --quiet "$3" && "$1/packages/build" --out "$2" deb image
            """, scratch.resolve(LAST), earlier, LAST);
        return new Built(earlier);
    }

    /** Goes from the last release to the new one, whose version must contain {@code commit}. */
    void run(Path scratch, String commit) {
        Built earlier = earlier(scratch);
        Container client = podman.boot(debian, "--env=ETCDCTL_ENDPOINTS=" + ENDPOINTS);
        List<Container> hosts = IntStream.rangeClosed(1, 3)
                .mapToObj(number -> host(number, client, earlier.directory()))
                .toList();
        for (Container host : hosts) host.await("systemctl is-active etcd");
        client.sh("touch /run/acknowledged /run/failed");
        podman.run("exec", "--detach", client.id(), "bash", "-c", WRITER);
        awaitWrites(client);
        for (Container host : hosts) install(host, "/mnt/release", commit, client);
        for (Container host : hosts) install(host, "/mnt/earlier", "(commit " + LAST, client);
        client.await("touch /run/stop && [ -e /run/stopped ]");
        for (String endpoint : ENDPOINTS.split(",", -1)) {
            Claim.equal(
                    "the writes that " + endpoint + " has lost",
                    client.sh("ETCDCTL_ENDPOINTS=" + endpoint
                            + " etcdctl get --prefix k --print-value-only | sort | comm -13 - <(sort"
                            + " /run/acknowledged)"),
                    "");
        }
        Claim.equal(
                "the number of different hashes",
                client.sh("etcdctl endpoint hashkv | cut -d, -f2 | sort -u | wc -l"),
                "1");
        int failed = count(client, "failed");
        System.out.println(
                "upgrade and back: " + count(client, "acknowledged") + " writes kept, " + failed + " failed");
        Claim.that(failed <= 2 * hosts.size(), "more than one write has failed for each restart");
    }

    private Container host(int number, Container client, Path earlier) {
        Path root = debian.resolveSibling("host" + number);
        Shell.run("cp -a \"$1\" \"$2\"", debian, root);
        Container host = podman.boot(
                root,
                "--network=container:" + client.id(),
                "--env=BINNACLE_AOT=off",
                "--volume=" + earlier + ":/mnt/earlier:ro",
                "--volume=" + release.directory() + ":/mnt/release:ro");
        host.sh("""
            dpkg --purge etcd-server etcd-client && dpkg -i /mnt/earlier/*.deb
            printf 'ETCD_%s\\n' NAME=m# {LISTEN,ADVERTISE}_CLIENT_URLS=http://127.0.0.#:2379 \\
              {LISTEN,INITIAL_ADVERTISE}_PEER_URLS=http://127.0.0.#:2380 \\
              INITIAL_CLUSTER=m1=http://127.0.0.1:2380,m2=http://127.0.0.2:2380,m3=http://127.0.0.3:2380 >/etc/etcd/etcd.env
            systemctl --no-block start etcd
            """.replace("#", Integer.toString(number)));
        return host;
    }

    private static void install(Container host, String folder, String commit, Container client) {
        String before =
                host.sh("systemctl show --property=MainPID --value etcd").strip();
        host.sh("dpkg -i " + folder + "/binnacle_*amd64.deb");
        host.await("[ ! -e /proc/" + before + " ] && systemctl is-active etcd");
        Claim.contains("the member's version", host.exec("etcd", "--version"), commit);
        client.await("etcdctl endpoint health");
        awaitWrites(client);
        Claim.equal(
                "the member's failures",
                host.sh("journalctl --unit etcd | sed -n '/Failed with result\\|NoClassDef/p'"),
                "");
    }

    private static void awaitWrites(Container client) {
        client.await("[ $(wc -l </run/acknowledged) -gt " + (count(client, "acknowledged") + 100) + " ]");
    }

    private static int count(Container client, String file) {
        return Integer.parseInt(client.sh("wc -l </run/" + file).strip());
    }
}
