package io.binnacle.etcd;

import java.util.concurrent.TimeUnit;
import org.slf4j.LoggerFactory;

/**
 * How users log in.
 *
 * @param token the flag {@code --auth-token} as given
 * @param bcryptCost of new password hashes, 4 to 31
 * @param tokenTtlNanos how long a simple token lives unused
 */
record AuthSettings(String token, int bcryptCost, long tokenTtlNanos) {

    private static final int COST_MIN = 4;
    private static final int COST_MAX = 31;
    private static final int COST_DEFAULT = 10;
    private static final long TTL_SECONDS_DEFAULT = 300;
    /** More than a hundred years, so that sums with the clock do not overflow. */
    private static final long TTL_SECONDS_MAX = 1L << 32;

    static AuthSettings of(Flags flags) {
        long ttl = flags.number("auth-token-ttl", TTL_SECONDS_DEFAULT);
        long seconds = ttl == 0 ? TTL_SECONDS_DEFAULT : Math.min(ttl, TTL_SECONDS_MAX);
        return new AuthSettings(
                flags.text("auth-token", "simple"),
                cost(flags.number("bcrypt-cost", COST_DEFAULT)),
                TimeUnit.SECONDS.toNanos(seconds));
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
