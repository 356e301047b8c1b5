package io.binnacle.raft.confchange;

import io.binnacle.base.Bytes;
import io.binnacle.raft.EntryType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A change to any number of members, raftpb.ConfChangeV2. An empty change leaves a joint configuration.
 *
 * @param transition the transition mode; null (absent on the wire) means {@link Transition#AUTO}
 * @param changes the changes, in order
 * @param context opaque application data
 */
public record ConfChangeV2(
        @Nullable Transition transition,
        List<ConfChangeSingle> changes,
        @Nullable Bytes context) implements MembershipChange {

    public ConfChangeV2 {
        changes = List.copyOf(changes);
    }

    public boolean leavesJoint() {
        return (transition == null || transition == Transition.AUTO) && changes.isEmpty();
    }

    public boolean entersJoint() {
        return (transition != null && transition != Transition.AUTO) || changes.size() > 1;
    }

    /** Whether the resulting joint configuration is left automatically. */
    public boolean autoLeave() {
        return transition != Transition.JOINT_EXPLICIT;
    }

    @Override
    public EntryType entryType() {
        return EntryType.CONF_CHANGE_V2;
    }

    @Override
    public Bytes encode() {
        return ChangeCodec.encode(this);
    }

    @Override
    public ConfChangeV2 asV2() {
        return this;
    }

    @Override
    public String toString() {
        StringBuilder text = new StringBuilder();
        if (transition != null) text.append(" transition:").append(transition.label());
        for (ConfChangeSingle change : changes) {
            text.append(" changes:{").append(change).append('}');
        }
        if (context != null) text.append(" context:").append(context);
        return text.isEmpty() ? "" : text.substring(1);
    }
}
