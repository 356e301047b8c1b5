package io.binnacle.prove.process;

import java.util.List;
import java.util.stream.Stream;

/**
 * The command that starts a server, without its flags.
 *
 * @param name the name used in messages, such as {@code etcd 3.7.3}
 * @param version the version the server reports; recorded data contains a different one, and only that string is
 *     substituted
 * @param command the program and its leading arguments
 */
public record ServerCommand(String name, String version, List<String> command) {
    public ServerCommand {
        command = List.copyOf(command);
    }

    /** The same server, started through a wrapper such as {@code env} or {@code unshare}. */
    public ServerCommand under(String... wrapper) {
        return new ServerCommand(
                name,
                version,
                Stream.concat(Stream.of(wrapper), command.stream()).toList());
    }

    /** Our server with further options for its JVM. Those that a later wrapper gives take precedence. */
    public ServerCommand withJvmOptions(String options) {
        return under("bash", "-c", "BINNACLE_JAVA_OPTS=\"$0 ${BINNACLE_JAVA_OPTS-}\" exec \"$@\"", options);
    }

    /** Whether this is real etcd, and not Binnacle. */
    public boolean isEtcd() {
        return name.startsWith("etcd");
    }
}
