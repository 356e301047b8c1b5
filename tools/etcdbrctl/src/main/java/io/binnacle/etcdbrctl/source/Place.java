package io.binnacle.etcdbrctl.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.archive.format.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Names endpoints together with all that decides where they lead. The host's name is not enough: a cloned machine has
 * the same, and so has a pod in another namespace.
 */
final class Place {
    private static final int BYTES = 8;
    private static final List<String> NETWORK = Stream.of(
                    "/proc/sys/kernel/hostname",
                    "/proc/sys/kernel/random/boot_id",
                    "/proc/self/ns/net",
                    "/etc/resolv.conf")
            .map(Place::read)
            .toList();

    private Place() {}

    static String of(List<String> endpoints) {
        byte[] hash = Sha256.digest().digest((NETWORK + " " + new TreeSet<>(endpoints)).getBytes(UTF_8));
        return HexFormat.of().formatHex(hash, 0, BYTES);
    }

    private static String read(String name) {
        Path file = Path.of(name);
        try {
            return Files.isSymbolicLink(file)
                    ? Files.readSymbolicLink(file).toString()
                    : Files.readString(file, ISO_8859_1);
        } catch (IOException absent) {
            return ""; // not on Linux, or hidden by a sandbox: the others must do
        }
    }
}
