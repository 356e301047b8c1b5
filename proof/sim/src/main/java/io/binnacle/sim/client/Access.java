package io.binnacle.sim.client;

import org.jspecify.annotations.Nullable;

/**
 * A call that users and roles decide on.
 *
 * @param login the login that gave its token; null if it has none
 */
public record Access(int host, String user, @Nullable Operation login, Operation operation) {}
