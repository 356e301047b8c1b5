package io.binnacle.console.source;

import org.jspecify.annotations.Nullable;

/**
 * The times of a lease.
 *
 * @param remainingSeconds null in a file, where no time passes
 */
public record Lease(long grantedSeconds, @Nullable Long remainingSeconds) {}
