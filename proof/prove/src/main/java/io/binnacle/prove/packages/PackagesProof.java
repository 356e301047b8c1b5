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
 * Installs each package on a minimal Debian without Java, where it must start, put, restart and get as its own user.
 * Needs root, podman, mmdebstrap and groff.
 */
public final class PackagesProof {
    private static final String STRANGER = "--user=4321";
    private static final String NEEDS_CACHE = "--env=BINNACLE_JAVA_OPTS=-XX:AOTMode=on";
    /** Makes a minimal system of this machine's release, from this machine's package sources. */
    private static final String BOOTSTRAP = """
        . /etc/os-release
        shopt -s nullglob
        timeout --kill-after=30 900 unshare --mount mmdebstrap --variant=apt --include=systemd,etcd-server,etcd-client \
          "$VERSION_CODENAME" "$0" /etc/apt/*.list /etc/apt/sources.list.d/*.{list,sources}
        """;

    private final Path checkout = Repository.root();
    private final Path directory;
    private final Path debian;
    private final Podman podman;

    private PackagesProof(Path directory, Podman podman) {
        this.directory = directory;
        this.podman = podman;
        debian = directory.resolve("debian");
    }

    /**
     * Returns what is wrong, if anything. An odd part tries every package. An even part builds in a fresh clone,
     * compares the bytes, and tries the trained packages.
     */
    public static Optional<String> run(Path directory, long part) throws IOException {
        if (ToolRun.of("bash", "-c", "[ $UID = 0 ] && hash podman mmdebstrap groff")
                        .exit()
                != 0) {
            return Optional.of("this proof needs root, and Debian's packages podman, mmdebstrap and groff-base");
        }
        Path store = Files.createTempDirectory(Path.of("/tmp"), ""); // podman accepts only a short path
        try (Podman podman = new Podman(store)) {
            PackagesProof proof = new PackagesProof(directory, podman);
            proof.unpackDebian();
            if (part % 2 != 0) {
                proof.everyPackage();
            } else {
                proof.freshClone();
                proof.trainedPackages();
            }
            return Optional.empty();
        } catch (IllegalStateException refuted) {
            return Optional.of(String.valueOf(refuted.getMessage()));
        } finally {
            Directories.delete(store);
        }
    }

    private void unpackDebian() throws IOException {
        Path kept = checkout.resolve("proof/prove/target/debian.tar");
        if (!Files.exists(kept)) {
            Path made = directory.resolve("debian.tar");
            host("bash", "-euc", BOOTSTRAP, made.toString());
            Files.move(made, kept, StandardCopyOption.REPLACE_EXISTING);
        }
        host(
                "tar",
                "-xf",
                kept.toString(),
                "--numeric-owner",
                "-C",
                Files.createDirectory(debian).toString());
    }

    private void everyPackage() throws IOException {
        Built packages = buildAll(checkout, "packages", Map.of());
        new DebProof(podman, debian, packages.directory())
                .run("(commit " + host("git", "rev-parse", "HEAD").substring(0, 7));
        new ImageProof(podman, packages).run();

        long started = System.nanoTime();
        Path unpacked = unpack(packages.server(".tar.gz"), "an archive");
        Container member =
                memberFrom(unpacked, "--volume=" + unpack(packages.backup(".tar.gz"), "backup") + ":/mnt:ro");
        member.doMainJob("archive", started);
        member.exec("/mnt/bin/etcdbrctl", "snapshot", "--once", "--store-folder=backups");
        member.stopMember();

        started = System.nanoTime();
        Path prefix = directory.resolve("a prefix");
        String install = checkout.resolve("packages/install").toString();
        host("env", "BINNACLE_AOT=off", install, "--prefix", prefix.toString());
        member = memberFrom(prefix);
        member.doMainJob("prefix", started);
        member.stopMember();
        host(install, "--uninstall", "--prefix", prefix.toString());
        Claim.equal("what is left in the prefix", host("ls", "-A", prefix.toString()), "");
    }

    private void freshClone() throws IOException {
        Claim.equal("the list of uncommitted changes", host("git", "status", "--porcelain", "--", ":!*.md"), "");
        long started = System.nanoTime();
        Path clone = directory.resolve("a clone");
        host("git", "clone", "--quiet", "file://" + checkout, clone.toString());
        String first = host("sh", "-c", "cd / && BINNACLE_AOT=off \"$0/bin/etcd\" --version 2>&1", clone.toString());
        Claim.contains("the first start", first, "] Binnacle server\n", "etcd Version: ");
        Container member = memberFrom(clone, "--volume=" + System.getProperty("java.home") + ":/opt/jdk:ro");
        member.doMainJob("read-only clone", started);
        member.stopMember();

        Built here = buildAll(checkout, "here", Map.of());
        Built there = buildAll(clone, "there", Map.of("TZ", "Asia/Tokyo", "LC_ALL", "POSIX"));
        host(
                "diff",
                "--recursive",
                here.directory().toString(),
                there.directory().toString());
        System.out.println("the clone's packages have the same bytes");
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
        member = podman.create(STRANGER, NEEDS_CACHE, podman.load(packages.server("-trained.oci.tar")));
        member.doMainJob("trained image", started);
        member.exec("etcdutl", "version");
        member.stopMember();
    }

    private Built buildAll(Path sources, String name, Map<String, String> variables) {
        Path out = directory.resolve(name);
        String build = sources.resolve("packages/build").toString();
        for (List<String> line :
                List.of(List.of(build, "--out=" + out), List.of(build, "--etcdbrctl", "--out=" + out))) {
            System.out.print(ToolRun.of(line, "", variables, Podman.STEP_MAX).output());
        }
        return new Built(out);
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
                STRANGER,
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
