package io.binnacle.raft.confchange;

/**
 * A change to one member.
 *
 * @param nodeId the affected member, or 0 for none
 */
public record ConfChangeSingle(ConfChangeType type, long nodeId) {

    @Override
    public String toString() {
        return "type:" + type.label() + " node_id:" + Long.toUnsignedString(nodeId);
    }
}
