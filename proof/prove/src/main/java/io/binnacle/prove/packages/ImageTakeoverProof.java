package io.binnacle.prove.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Containers move to our image by the manual. Those of etcd and Bitnami are imitated: they run real etcd with those
 * images' directories and users. Ours of the last release is the real one.
 */
record ImageTakeoverProof(Podman podman, Path directory, Built release, Path etcd) {

    void run(Built earlier) throws IOException {
        String image = podman.load(release.server(".oci.tar"));
        imitate("etcds", "WORKDIR /var/lib/etcd");
        imitate("bitnamis", "USER 1001", "ENV ETCD_DATA_DIR=/bitnami/etcd/data");
        String ours = podman.load(earlier.server(".oci.tar"));
        Path volume = move("etcds", image, "/var/lib/etcd", "--name=s1");
        move("etcds", image, "/var/lib/etcd", "--data-dir=data.etcd");
        move("etcds", image, "/etcd-data", "--data-dir=/etcd-data");
        move("bitnamis", image, "/bitnami/etcd", "--name=s1");
        move(ours, image, "/data", "--data-dir=data");
        Path second = move(ours, image, "/var/lib/etcd", "--name=s1");
        hiddenByOurVolume(image);

        Container etcds =
                podman.create("--volume=" + second + ":/var/lib/etcd", "etcds", "etcd", "--data-dir=/var/lib/etcd");
        etcds.startMember();
        Claim.contains("our store in etcd's image", state(etcds), "\"key149\"");
        etcds.stopMember();

        Files.move(second.resolve("member"), volume.resolve("member"));
        String mount = "--volume=" + volume + ":/var/lib/etcd";
        Container undecided = podman.create(mount, image, "etcd", "--name=s1");
        podman.run("start", undecided.id());
        Claim.equal("the exit code with two stores", podman.run("wait", undecided.id()), "1");
        Claim.contains("the refusal", undecided.log(), "[/var/lib/etcd/s1.etcd, /var/lib/etcd]");
        Container decided = podman.create(mount, image, "etcd", "--name=s1", "--data-dir=/var/lib/etcd/s1.etcd");
        decided.startMember();
        Claim.contains("the chosen store", state(decided), "\"key149\"");
    }

    /** The block fails, and founds no store in the volume that hides the old one. */
    private void hiddenByOurVolume(String image) throws IOException {
        String mount = "--volume=" + Files.createTempDirectory(directory, "volume") + ":/var/lib";
        Container old = podman.create("--name=etcd", mount, "etcds", "etcd", "--name=s1");
        old.startMember();
        follow("! {\n" + HostTakeoverProof.MANUAL.commands("over-image") + "}", image, "--name=s1", mount);
        Claim.equal("the exit code without data", podman.run("wait", "etcd"), "1");
        Claim.contains("the refusal", new Container(podman, "etcd").log(), "finds no data", "/var/lib/etcd/s1.etcd");
        podman.run("rm", "--force", "--time=0", old.id(), "etcd");
    }

    private void follow(String block, String image, String flag, String options) {
        Shell.run(
                "cd \"$1\"; PODMAN=$2 IMAGE=$3 FLAGS=$4 OPTIONS=$5; docker() { $PODMAN \"$@\"; }\n" + block,
                directory,
                String.join(" ", podman.line(List.of())),
                image,
                flag,
                String.join(" ", Podman.OPTIONS) + " --network=none " + options);
    }

    private void imitate(String name, String... instructions) {
        Shell.run("""
            mkdir -p "$1"/{usr/local/bin,tmp} && chmod 1777 "$1/tmp"
            cp "$2/server" "$1/usr/local/bin/etcd" && cp "$2/etcdctl" "$1/usr/local/bin"
            for library in $(ldd "$2/server" | grep -o '/[^ ]*'); do install -D "$library" "$1/$library"; done
            tar -C "$1" -cf "$1.tar" .
            """, directory.resolve(name), etcd);
        Stream<String> changes = Stream.of(instructions).map(one -> "--change=" + one);
        podman.attempt(Stream.concat(Stream.of("import", directory + "/" + name + ".tar", name), changes)
                        .toList())
                .output();
    }

    /** Returns the volume. The old container serves it again at the end. */
    private Path move(String from, String image, String mountPoint, String flag) throws IOException {
        Path volume = Files.createTempDirectory(directory, "volume");
        String mount = "--volume=" + volume + ":" + mountPoint;
        Container old = podman.create("--name=etcd", mount + ":U", from, "etcd", flag);
        old.startMember();
        inNetworkOf(old, "for n in {1..200}; do $0 put key$((n % 150)) $n; done");
        String state = state(old);
        String user = from.equals("bitnamis") ? "--user=1001" : "";
        follow(HostTakeoverProof.MANUAL.commands("over-image"), image, flag, user + " " + mount);
        Container member = new Container(podman, "etcd");
        member.awaitMember(0);
        Claim.equal("the store after " + from + " " + flag, state(member), state);
        String address = from.equals("bitnamis") ? "0.0.0.0" : "localhost";
        Claim.contains("the default address", member.log(), "\"listen-client-urls\":[\"http://" + address + ":2379\"]");
        member.stopMember();
        old.startMember();
        Claim.equal("the store back in " + from, state(old), state);
        podman.run("rm", "--force", "--time=0", old.id(), member.id());
        System.out.println(from + " " + flag + ", and back: every key is there");
        return volume;
    }

    private String state(Container member) {
        return inNetworkOf(member, "$0 get --prefix '' -w fields | grep -v RaftTerm")
                .strip();
    }

    /** The script has real {@code etcdctl} as {@code $0}. */
    private String inNetworkOf(Container member, String script) {
        return Shell.run(
                "nsenter --net --target \"$1\" bash -ec \"$2\" \"$3/etcdctl\"", member.state("Pid"), script, etcd);
    }
}
