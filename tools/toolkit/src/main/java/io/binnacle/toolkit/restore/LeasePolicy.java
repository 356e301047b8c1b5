package io.binnacle.toolkit.restore;

import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.FlagValues;
import io.binnacle.toolkit.cli.Options;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * What becomes of the past's leases.
 *
 * @param drop whether they are left out with their keys, instead of starting again with their full TTL
 * @param defaultTtlSeconds for leases whose TTL the backup does not record
 */
public record LeasePolicy(boolean drop, long defaultTtlSeconds) {
    /** The longest TTL that etcd grants. */
    private static final long TTL_SECONDS_MAX = 9_000_000_000L;

    public static Flag[] flags() {
        return new Flag[] {
            Flag.of(FlagType.STRING, "leases", "keep", "keep: leases start with their full TTL; drop: omit their keys")
                    .offering("keep", "drop"),
            Flag.of(FlagType.DURATION, "default-lease-ttl", "1h0m0s", "TTL of a lease for which the backup has none")
        };
    }

    public static LeasePolicy read(FlagValues flags) throws CommandFailure {
        String policy = flags.string("leases");
        if (!Set.of("keep", "drop").contains(policy)) throw Options.invalid("--leases must be keep or drop");
        long seconds = TimeUnit.NANOSECONDS.toSeconds(flags.nanos("default-lease-ttl"));
        if (seconds < 1 || seconds > TTL_SECONDS_MAX) {
            throw Options.invalid("--default-lease-ttl must be between 1s and " + TTL_SECONDS_MAX + "s");
        }
        return new LeasePolicy(policy.equals("drop"), seconds);
    }
}
