package io.binnacle.etcd.config;

import io.binnacle.base.Bytes;
import io.binnacle.base.TextFile;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.state.credentials.Passwords;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * Authentication settings.
 *
 * @param token the raw value of {@code --auth-token}
 * @param bcryptCost cost of new password hashes, 4 to 31
 * @param tokenTtlNanos idle time after which a simple token expires
 * @param rootPasswordFile empty for none
 */
public record AuthSettings(String token, int bcryptCost, long tokenTtlNanos, String rootPasswordFile) {

    private static final int COST_MIN = 4;
    private static final int COST_MAX = 31;
    private static final int COST_DEFAULT = 10;
    private static final long TTL_SECONDS_DEFAULT = 300;
    /** Over a hundred years; capped so that deadline arithmetic cannot overflow. */
    private static final long TTL_SECONDS_MAX = 1L << 32;

    static AuthSettings of(Flags flags) {
        long ttl = flags.number("auth-token-ttl", TTL_SECONDS_DEFAULT);
        long seconds = ttl == 0 ? TTL_SECONDS_DEFAULT : Math.min(ttl, TTL_SECONDS_MAX);
        return new AuthSettings(
                flags.text("auth-token", "simple"),
                cost(flags.number("bcrypt-cost", COST_DEFAULT)),
                TimeUnit.SECONDS.toNanos(seconds),
                flags.text("root-password-file", ""));
    }

    /** Reads root's first password, less the end of its line; empty if no file is set. */
    public String rootPassword() throws StartError {
        if (rootPasswordFile.isEmpty()) return "";
        String password;
        try {
            password = TextFile.indented(Path.of(rootPasswordFile)).replaceFirst("[\r\n]+\\z", "");
        } catch (IOException unreadable) {
            throw new StartError("--root-password-file: " + unreadable.getMessage(), unreadable);
        }
        if (password.lines().count() == 1 && Bytes.utf8(password).length() <= Passwords.PASSWORD_BYTES_MAX)
            return password;
        throw new StartError("--root-password-file: " + rootPasswordFile + " must hold one line of 1 to "
                + Passwords.PASSWORD_BYTES_MAX + " bytes");
    }

    private static int cost(long given) {
        if (given >= COST_MIN && given <= COST_MAX) return (int) given;
        LoggerFactory.getLogger(AuthSettings.class)
                .atWarn()
                .addKeyValue("min-cost", COST_MIN)
                .addKeyValue("max-cost", COST_MAX)
                .addKeyValue("default-cost", COST_DEFAULT)
                .addKeyValue("given-cost", given)
                .log("use default bcrypt cost instead of the invalid given cost");
        return COST_DEFAULT;
    }
}
