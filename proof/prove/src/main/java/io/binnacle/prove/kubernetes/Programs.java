package io.binnacle.prove.kubernetes;

import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ToolRun;
import java.io.File;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * What must be built before the proof.
 *
 * @param kubernetes the directory of Kubernetes' programs and kwok
 * @param version Kubernetes' version
 * @param etcd real etcd
 * @param images the OCI archives of the server and of etcdbrctl
 * @param debs their Debian packages
 */
record Programs(Path kubernetes, String version, RealEtcd etcd, List<Path> images, List<Path> debs) {
    static Programs find() throws IOException {
        Path kubernetes = Repository.root().resolve("proof/interop/target/kubernetes");
        for (String name :
                List.of("kubeadm", "kubectl", "kube-apiserver", "kube-controller-manager", "kube-scheduler", "kwok")) {
            newest(kubernetes, name, "bin/prove kube");
        }
        Path packages = Repository.root().resolve("target/packages");

        String backup = "packages/build --etcdbrctl deb image";
        return new Programs(
                kubernetes,
                ToolRun.of(kubernetes + "/kubeadm", "version", "-o", "short")
                        .output()
                        .strip(),
                RealEtcd.v37().orElseThrow(),
                List.of(
                        newest(packages, "binnacle-[0-9].*amd64(-trained)?.oci.tar", "packages/build image"),
                        newest(packages, "binnacle-etcdbrctl-.*amd64.oci.tar", backup)),
                List.of(
                        newest(packages, "binnacle_.*amd64.deb", "packages/build deb"),
                        newest(packages, "binnacle-etcdbrctl_.*amd64.deb", backup)));
    }

    /** The PATH on a host. */
    String path() {
        return kubernetes + ":/usr/sbin:/usr/bin:/sbin:/bin";
    }

    /** The command for a main class of this package, in a JVM that leaves the processors to the servers. */
    static List<String> java(Class<?> main, String... arguments) {
        List<String> words = new ArrayList<>(List.of(System.getProperty("java.home") + "/bin/java"));
        words.addAll(List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UsePerfData"));
        words.addAll(List.of("--enable-native-access=ALL-UNNAMED", "--sun-misc-unsafe-memory-access=allow"));
        words.addAll(List.of("-cp", System.getProperty("java.class.path"), main.getName()));
        words.addAll(List.of(arguments));
        return words;
    }

    private static Path newest(Path directory, String pattern, String builder) throws NoSuchFileException {
        File[] found = directory.toFile().listFiles((_, name) -> name.matches(pattern));
        return Stream.ofNullable(found)
                .flatMap(Stream::of)
                .max(Comparator.comparingLong(File::lastModified))
                .orElseThrow(() -> new NoSuchFileException(directory + " has no " + pattern + "; run " + builder))
                .toPath();
    }
}
