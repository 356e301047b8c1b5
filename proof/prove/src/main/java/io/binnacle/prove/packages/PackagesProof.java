package io.binnacle.prove.packages;

import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes a release, and installs each of its packages on a minimal Debian without Java. Needs root, and what
 * {@code .ci/install --all} installs.
 */
public final class PackagesProof {
    /** The first part makes the release, which the others use. */
    public static final int PARTS = 15;

    private static final String NEEDS_CACHE = "--env=BINNACLE_JAVA_OPTS=-XX:AOTMode=on";
    /** Makes a minimal system of this machine's release, from this machine's package sources. */
    private static final String BOOTSTRAP = """
        . /etc/os-release
        shopt -s nullglob
        timeout --kill-after=30 900 unshare --mount mmdebstrap --variant=apt \
          --include=dnf,etcd-client,etcd-server,sudo,systemd \
          "$VERSION_CODENAME" "$0" /etc/apt/*.list /etc/apt/sources.list.d/*.{list,sources}
        """;

    private final Path checkout = Repository.root();
    private final Built release = new Built(checkout.resolve("proof/prove/target/release"));
    private final Path directory;
    private final Path debian;
    private final Podman podman;

    private PackagesProof(Path directory, Podman podman) {
        this.directory = directory;
        this.podman = podman;
        debian = directory.resolve("debian");
    }

    /** Returns what is wrong, if anything. */
    public static Optional<String> run(Path directory, long part) throws IOException {
        if (ToolRun.of("bash", "-c", "[ $UID = 0 ] && hash podman mmdebstrap groff chromium lintian rpmbuild")
                        .exit()
                != 0) {
            return Optional.of("this proof needs root, and what .ci/install --all installs");
        }
        Path store = Files.createTempDirectory(Path.of("/tmp"), ""); // podman accepts only a short path
        try (Podman podman = new Podman(store)) {
            new PackagesProof(directory, podman).run(Math.floorMod(part, PARTS));
            return Optional.empty();
        } catch (IllegalStateException refuted) {
            return Optional.of(String.valueOf(refuted.getMessage()));
        } finally {
            Directories.delete(store);
        }
    }

    private void run(int part) throws IOException {
        ReleaseProof owner = new ReleaseProof(directory, release, podman.store().resolve("keys"));
        Claim.that(part == 1 || Files.isDirectory(release.directory()), "there is no release yet: run part 1 first");
        unpackDebian();
        switch (part) {
            case 1 -> owner.build();
            case 2 -> new DebProof(podman, debian, release.directory()).run(commit());
            case 3 -> new ImageProof(podman, release).run();
            case 4 -> archives();
            case 5 -> new UpgradeProof(podman, debian, release).run(directory, commit());
            case 6 -> new ImageProof(podman, release).onArm(directory);
            case 7 -> owner.useFromJava();
            case 8 -> owner.push();
            case 9 -> freshClone();
            case 10 -> {
                prefix();
                trainedPackages();
            }
            case 11 -> new HostTakeoverProof(podman, debian, release, realEtcd()).run();
            case 12 ->
                new ImageTakeoverProof(podman, directory, release, realEtcd()).run(UpgradeProof.earlier(directory));
            case 13 -> new DockerProof(directory, release).run();
            case 14 -> Shell.run("lintian --allow-root --fail-on error \"$1\"/*_amd64.deb", release.directory());
            default -> owner.buildAgain();
        }
    }

    private Path realEtcd() {
        Shell.run("proof/interop/build \"$PWD/proof/interop/target\" etcd37");
        return checkout.resolve("proof/interop/target/etcd37");
    }

    private String commit() throws IOException {
        return "(commit "
                + Files.readString(Path.of(release.directory() + ".commit")).substring(0, 7);
    }

    private void unpackDebian() throws IOException {
        Path kept = checkout.resolve("proof/prove/target/debian-with-dnf.tar");
        if (!Files.exists(kept)) {
            Path made = directory.resolve("debian.tar");
            host("bash", "-euc", BOOTSTRAP, made.toString());
            Files.move(made, kept, StandardCopyOption.REPLACE_EXISTING);
        }
        Shell.run("mkdir \"$2\" && tar -xf \"$1\" --numeric-owner -C \"$2\"", kept, debian);
    }

    private void archives() throws IOException {
        long started = System.nanoTime();
        Path unpacked = unpack(release.server(".tar.gz"), "an archive");
        checkAuthorities(unpacked);
        Container member = memberFrom(
                unpacked,
                "--volume=" + unpack(release.backup(".tar.gz"), "backup") + ":/mnt:ro",
                "--volume=" + unpack(release.console(".tar.gz"), "console") + ":/media:ro");
        member.doMainJob("archive", started);
        Operator operator = new Operator(member);
        operator.backUpAndRestore("/srv", line -> operator.exec("/mnt/bin/etcdbrctl " + line));
        String bucket = " --store=s3://bucket --store-endpoint-override=http://127.0.0.1:1";
        Claim.contains(
                "a bucket in the server's console",
                member.sh("! timeout 300 binnacle console 2>&1" + bucket),
                "install binnacle-console");
        String login = "env AWS_ACCESS_KEY_ID=a AWS_SECRET_ACCESS_KEY=b AWS_REGION=c ";
        operator.openConsole(login + "/media/bin/binnacle-console" + bucket, "127.0.0.1:1: connection refused");
        operator.openConsole("binnacle console --demo", "Voters serving: 3 of 3");
        operator.openConsole("/media/bin/binnacle-console --demo", "Voters serving: 3 of 3");
        operator.exec("etcdbrctl snapshot --once --store-folder=/srv/own");
        operator.exec("etcdbrctl restore --store-folder=/srv/own --data-dir=/srv/again");
        Claim.contains(
                "a bucket in the server's etcdbrctl",
                member.sh("! etcdbrctl list 2>&1" + bucket),
                "binnacle-etcdbrctl");
        member.stopMember();
        Shell.run("BIN=$1/bin BINNACLE_AOT=off bin/cases host/", unpacked);
        trainsItself(unpacked);
    }

    /** Where it can write, and unless a memory limit would make the training a danger to the member. */
    private void trainsItself(Path unpacked) {
        String mount = "--volume=" + unpacked + ":/opt";
        Container small = podman.create(mount, "--memory=512m", "--rootfs", debian.toString(), "/opt/bin/etcd");
        small.startMember();
        small.await("rm /opt/lib/server-*-none.aot");
        small.stopMember();
        Container member = podman.create(mount, "--rootfs", debian.toString(), "/opt/bin/etcd");
        member.startMember();
        member.exec("/opt/bin/etcdctl", "put", "greeting", "hello");
        for (String program : List.of("server", "ctl")) member.await("[ -e /opt/lib/" + program + "-*.aot ]");
        member.sh("export BINNACLE_JAVA_OPTS=-XX:AOTMode=on; /opt/bin/etcd --version; /opt/bin/etcdctl get greeting");
        member.stopMember();
    }

    /** No proof reaches a public server, so an empty store would go unnoticed. */
    private static void checkAuthorities(Path unpacked) {
        String listed = Shell.run(
                "\"$JAVA_HOME/bin/keytool\" -list -keystore \"$(find \"$1\" -name cacerts)\" | grep -c"
                        + " trustedCertEntry",
                unpacked);
        Claim.that(Integer.parseInt(listed.strip()) > 100, "the runtime has too few authorities: " + listed);
    }

    private void prefix() throws IOException {
        long started = System.nanoTime();
        Path prefix = directory.resolve("a prefix");
        String install = checkout.resolve("packages/install").toString();
        host("env", "BINNACLE_AOT=off", install, "--prefix", prefix.toString());
        Container member = memberFrom(prefix);
        member.doMainJob("prefix", started);
        member.stopMember();
        host(install, "--uninstall", "--prefix", prefix.toString());
        Claim.equal("what is left in the prefix", host("ls", "-A", prefix.toString()), "");
    }

    private void freshClone() throws IOException {
        long started = System.nanoTime();
        Path clone = directory.resolve("home/a clone");
        // An ordinary user builds, from empty caches. Only root may enter the proof's folder, hence the mount.
        String first = Shell.run("""
            git clone --quiet "file://$PWD" "$1" && chown -R nobody "${1%/*}" && cd /
            unshare --mount bash -euc 'mount --bind "$0" /mnt && exec runuser -u nobody -- "$@"' "${1%/*}" \\
              env HOME=/mnt MAVEN_OPTS=-Duser.home=/mnt BINNACLE_AOT=off \\
              sh -c '"$0/etcd" --version && "$0/binnacle" console --help' '/mnt/a clone/bin' 2>&1
            """, clone);
        Claim.contains("the first start", first, "] Binnacle server\n", "etcd Version: ");
        Container member = memberFrom(clone, "--volume=" + System.getProperty("java.home") + ":/opt/jdk:ro");
        member.doMainJob("read-only clone", started);
        Operator operator = new Operator(member);
        operator.backUpAndRestore("/srv", line -> operator.exec("etcdbrctl " + line));
        member.stopMember();
    }

    /** Every JVM here fails unless it can use its cache. */
    private void trainedPackages() throws IOException {
        Built packages = new Built(directory.resolve("trained"));
        System.out.print(
                host(checkout + "/packages/build", "--trained", "--out=" + packages.directory(), "tar", "image"));
        long started = System.nanoTime();
        Container member = memberFrom(unpack(packages.server("-trained.tar.gz"), "an archive"), NEEDS_CACHE);
        member.doMainJob("trained archive", started);
        member.stopMember();

        started = System.nanoTime();
        member = podman.create(Operator.USER, NEEDS_CACHE, podman.load(packages.server("-trained.oci.tar")));
        member.doMainJob("trained image", started);
        member.exec("etcdutl", "version");
        member.stopMember();
    }

    private Path unpack(Path archive, String name) throws IOException {
        Path unpacked = Files.createDirectory(directory.resolve(name));
        host("tar", "-xf", archive.toString(), "--strip-components=1", "-C", unpacked.toString());
        return unpacked;
    }

    /** A member without flags from a read-only directory, run elsewhere by a user who owns nothing. */
    private Container memberFrom(Path installed, String... options) throws IOException {
        List<String> words = new ArrayList<>(List.of(options));
        words.addAll(List.of(
                Operator.USER,
                "--volume=" + installed + ":/opt/a b:ro",
                "--env=PATH=/opt/a b/bin:/usr/bin",
                "--volume=" + Files.createTempDirectory(directory, "data") + ":/srv:U",
                "--workdir=/srv",
                "--rootfs",
                debian.toString(),
                "/opt/a b/bin/etcd"));
        return podman.create(words.toArray(String[]::new));
    }

    private static String host(String... command) {
        return ToolRun.of(List.of(command), "", Map.of(), Podman.STEP_MAX).output();
    }
}
