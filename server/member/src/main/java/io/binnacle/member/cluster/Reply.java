package io.binnacle.member.cluster;

import io.binnacle.member.apply.Refusal;

/** What became of a question to another member. */
public sealed interface Reply<T> {

    /** It answered. */
    record Got<T>(T value) implements Reply<T> {}

    /** It refused, for good: asking again would give the same. */
    record Refused<T>(Refusal why) implements Reply<T> {}

    /** No answer that could be used: asking again may help. */
    record Unreachable<T>(String why) implements Reply<T> {}
}
