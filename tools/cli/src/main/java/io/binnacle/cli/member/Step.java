package io.binnacle.cli.member;

import io.binnacle.client.diagnosis.MemberStatus;

/** What a {@link MemberReplacement} needs next. */
sealed interface Step {
    /** A step that goes through the log. */
    sealed interface Change extends Step {}

    record Remove(MemberStatus old) implements Change {}

    /** Adds a learner or, if that is allowed and no learner's place is free, a voter. */
    record Add(boolean mayVote) implements Change {}

    record Promote(MemberStatus learner) implements Change {}

    /** Somebody must start the successor with this {@code --initial-cluster}. */
    record Start(String initialCluster) implements Step {}

    /** The successor needs time. */
    record Await(String what) implements Step {}

    /** It is not safe to go on. That may pass within seconds, as an election does. */
    record Blocked(String reason) implements Step {}

    record Refused(String reason) implements Step {}

    record Done(MemberStatus successor) implements Step {}
}
