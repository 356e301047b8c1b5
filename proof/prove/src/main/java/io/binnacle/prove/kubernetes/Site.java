package io.binnacle.prove.kubernetes;

import io.binnacle.prove.cluster.Namespaces;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.Manual;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * The hosts of a scenario and their network, under the names that the manual uses. They share a home directory, so
 * nothing has to be copied between them. Nothing is closed: it all ends with the proof's own namespaces.
 */
final class Site {
    static final List<String> CONTROL_HOSTS = List.of("control-1", "control-2", "control-3");
    static final List<String> MEMBER_HOSTS = List.of("etcd-1", "etcd-2", "etcd-3");
    static final Manual MANUAL = new Manual("docs/operations/kubernetes.md");
    static final String WORKERS = "workers";
    private static final List<String> NAMES = Stream.of(CONTROL_HOSTS, MEMBER_HOSTS, List.of(WORKERS))
            .flatMap(List::stream)
            .toList();

    private final Programs programs;
    private final Path directory;
    private final Path group;
    private final Namespaces network;

    Site(Programs programs, Path directory, Path group) throws IOException {
        this.programs = programs;
        this.directory = directory;
        this.group = group;
        network = Namespaces.create(NAMES.size())
                .orElseThrow(() -> new IllegalStateException("network namespaces are not available"));
        for (Path archive : programs.images()) images().load(archive, folder("archive"));
        images().link(programs.etcd());
        Files.createDirectories(home().resolve("packages"));
        for (String folder : List.of("packages/kubernetes", "packages/tls")) {
            Directories.copy(Repository.root().resolve(folder), home().resolve(folder));
        }
        Path built = Files.createDirectories(home().resolve("target/packages"));
        for (Path deb : programs.debs()) Files.createSymbolicLink(built.resolve(deb.getFileName()), deb);
    }

    /** Boots a host with empty disks. An earlier one of that name must be dead. */
    Host boot(String name) throws IOException {
        StringBuilder hosts = new StringBuilder("127.0.0.1 localhost\n");
        for (String other : NAMES) {
            // Clients try each address of the shared name, which takes the place of a load balancer.
            String shared = CONTROL_HOSTS.contains(other) ? " control-plane" : "";
            hosts.append(address(other) + " " + other + shared + "\n");
        }
        Path disk = folder(name);
        Texts.write(disk.resolve("hosts"), hosts.toString());
        Host host = new Host(
                this, NAMES.indexOf(name), name, disk, Files.createDirectory(group.resolve(disk.getFileName())));
        // kubeadm finds its address by the default route. This one ends at the bridge.
        host.run("ip route replace default via \"${ADDRESS%.*}.254\"");
        return host;
    }

    /** An example configuration for kubeadm, with the version of the programs at hand. */
    String configuration(String topology) {
        return Texts.read(home().resolve("packages/kubernetes/" + topology + ".yaml"))
                .replaceFirst("kubernetesVersion: .*", "kubernetesVersion: " + programs.version());
    }

    /** Creates an empty directory. */
    Path folder(String purpose) throws IOException {
        return Files.createTempDirectory(directory, purpose + "-");
    }

    String address(String name) {
        return network.host(NAMES.indexOf(name));
    }

    Path home() {
        return directory.resolve("home");
    }

    Images images() {
        return new Images(directory.resolve("images"));
    }

    Programs programs() {
        return programs;
    }

    Namespaces network() {
        return network;
    }
}
