package io.binnacle.server.boot;

import io.binnacle.etcd.InProcessMember;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.log.LogSettings;
import io.binnacle.etcd.log.Logs;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * A member that runs inside another program. It takes etcd's flags, ignores the environment and logs through the
 * program's SLF4J. Thread-safe.
 *
 * <p>Unlike {@code etcd}, it leaves the JVM's DNS cache on. If peers can change address, set the security properties
 * {@code networkaddress.cache.ttl} and {@code networkaddress.cache.negative.ttl} to 0 before the first lookup.
 */
public final class EmbeddedMember implements AutoCloseable {
    private final InProcessMember member;

    private EmbeddedMember(InProcessMember member) {
        this.member = member;
    }

    /**
     * Logs to standard error as JSON lines, at this level and above. Affects the whole program.
     *
     * @throws IllegalArgumentException if the level is unknown
     * @throws IllegalStateException if SLF4J's provider is not Logback
     */
    public static void log(String level) {
        try {
            Logs.setUp(new LogSettings(level, List.of("stderr"), false, null));
        } catch (ConfigError unknown) {
            throw new IllegalArgumentException(unknown.getMessage(), unknown);
        }
    }

    /**
     * Starts a member. It serves clients once {@link #ready} completes, and closes if it fails or is removed.
     *
     * @throws IOException if a flag is invalid, the directory or a port is unusable, or the disk fails
     */
    public static EmbeddedMember start(List<String> flags) throws IOException, InterruptedException {
        return new EmbeddedMember(InProcessMember.start(flags));
    }

    /** Completes when the member accepts clients; fails if it cannot get that far. */
    public CompletableFuture<Void> ready() {
        return member.ready();
    }

    /** Shuts the member down gracefully. */
    @Override
    public void close() {
        member.close();
    }
}
