package io.binnacle.member.replication.consensus;

import io.binnacle.member.state.commands.Refusal;
import io.binnacle.raft.confchange.ConfChange;
import org.jspecify.annotations.Nullable;

/** The leader's last word on a membership change. Asked on the core thread, when all earlier changes are applied. */
@FunctionalInterface
public interface ChangeCheck {

    /** Why the change must not enter the log, or null if it may. */
    @Nullable
    Refusal refusal(ConfChange change);
}
