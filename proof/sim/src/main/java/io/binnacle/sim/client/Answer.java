package io.binnacle.sim.client;

import io.binnacle.rpc.Status;

/** The outcome of a call. */
public sealed interface Answer<T> {

    /** The call returned a response. */
    record Answered<T>(T response) implements Answer<T> {}

    /** The call ended without a response. */
    record Failed<T>(Status status) implements Answer<T> {}
}
