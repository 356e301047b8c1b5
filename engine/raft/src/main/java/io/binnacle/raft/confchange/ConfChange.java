package io.binnacle.raft.confchange;

import io.binnacle.base.Bytes;
import io.binnacle.raft.EntryType;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A single-member change, raftpb.ConfChange. This is the form etcd uses.
 *
 * @param id the caller's request ID
 * @param idSet whether the ID is present on the wire; false in bootstrap entries
 * @param nodeId the affected member, or 0 if the change was rejected at apply time
 * @param context opaque application data
 */
public record ConfChange(
        long id,
        boolean idSet,
        ConfChangeType type,
        long nodeId,
        @Nullable Bytes context) implements MembershipChange {

    @Override
    public EntryType entryType() {
        return EntryType.CONF_CHANGE;
    }

    @Override
    public Bytes encode() {
        return ChangeCodec.encode(this);
    }

    @Override
    public ConfChangeV2 asV2() {
        return new ConfChangeV2(null, List.of(new ConfChangeSingle(type, nodeId)), context);
    }

    @Override
    public String toString() {
        String text = "type:" + type.label() + " node_id:" + Long.toUnsignedString(nodeId);
        if (idSet) text = "id:" + Long.toUnsignedString(id) + " " + text;
        return context == null ? text : text + " context:" + context;
    }
}
