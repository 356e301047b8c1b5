package io.binnacle.etcdbrctl.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.binnacle.archive.format.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * Names endpoints together with all that decides where they lead. The host's name is not enough: a cloned machine has
 * the same, and so has a pod in another namespace.
 */
final class Place {
    private static final int BYTES = 8;
    private static final String HOST = "proc/sys/kernel/hostname";
    private static final String ACCOUNT = "var/run/secrets/kubernetes.io/serviceaccount/";
    private static final List<String> MACHINE =
            List.of(HOST, "proc/sys/kernel/random/boot_id", "proc/self/ns/net", "etc/resolv.conf");
    private static final Pattern LOOPBACK = Pattern.compile("(^|//)(localhost|127\\.|0\\.0\\.0\\.0|\\[::1?])|^unixs?:");

    private Place() {}

    /** A pod with a service account keeps its place when it is made anew. {@code root} has the system's files. */
    static String of(List<String> endpoints, Path root) {
        List<String> files = new ArrayList<>(List.of(ACCOUNT + "ca.crt", ACCOUNT + "namespace"));
        if (files.stream().anyMatch(file -> read(root.resolve(file)).isEmpty())) {
            files = MACHINE;
        } else if (endpoints.stream().anyMatch(LOOPBACK.asPredicate())) {
            files.add(HOST);
        }
        List<String> network =
                files.stream().map(file -> read(root.resolve(file))).toList();
        byte[] hash = Sha256.digest().digest((network + " " + new TreeSet<>(endpoints)).getBytes(UTF_8));
        return HexFormat.of().formatHex(hash, 0, BYTES);
    }

    private static String read(Path file) {
        try {
            return file.endsWith("ns/net")
                    ? Files.readSymbolicLink(file).toString()
                    : Files.readString(file, ISO_8859_1);
        } catch (IOException absent) {
            return ""; // not on Linux, or hidden by a sandbox: the others must do
        }
    }
}
