package io.binnacle.member.replication.cluster;

import io.binnacle.member.state.commands.Refusal;

/** The outcome of a request to another member. */
public sealed interface Reply<T> {

    /** A successful response. */
    record Got<T>(T value) implements Reply<T> {}

    /** A definitive rejection; a retry would get the same result. */
    record Refused<T>(Refusal why) implements Reply<T> {}

    /** No usable response; a retry may succeed. */
    record Unreachable<T>(String why) implements Reply<T> {}
}
