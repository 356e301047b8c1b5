package io.binnacle.member.replication.consensus;

import io.binnacle.member.replication.transport.StandbyGate;
import io.binnacle.member.replication.transport.Transport;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import java.util.ArrayList;
import java.util.List;

/** Routes the core's messages to other members. Part of the consensus agent. */
public record Outbound(
        long self, Transport transport, SnapshotTransfers transfers, HeartbeatWatch heartbeats, StandbyGate gate) {

    /** Sends the messages addressed to other members; the rest are routed separately. */
    void send(List<Message> messages) {
        List<Message> toOthers = null;
        for (Message message : messages) {
            long to = message.to();
            if (to == self || NodeId.isLocalAgent(to) || to == NodeId.NONE || !gate.passes(message)) continue;
            if (message.type() == MessageType.SNAP) {
                transfers.begin(message);
                continue;
            }
            if (message.type() == MessageType.HEARTBEAT) heartbeats.sent(to);
            if (toOthers == null) toOthers = new ArrayList<>(messages.size());
            toOthers.add(message);
        }
        if (toOthers != null) transport.send(toOthers);
    }

    /** Sends all but the {@link #candidacy}. */
    void sendExceptCandidacy(List<Message> messages) {
        if (candidacy(messages).isEmpty()) {
            send(messages);
        } else {
            send(messages.stream()
                    .filter(message -> message.type() != MessageType.VOTE)
                    .toList());
        }
    }

    /**
     * Selects the vote requests. A vote request advertises the end of the log and implies the member's own vote, so it
     * is held until both are durable. Otherwise, after a power loss, the member could campaign again in the same term
     * with a shorter log and count votes granted for the longer one.
     */
    public static List<Message> candidacy(List<Message> messages) {
        List<Message> candidacy = List.of();
        for (Message message : messages) {
            if (message.type() != MessageType.VOTE) continue;
            if (candidacy.isEmpty()) candidacy = new ArrayList<>();
            candidacy.add(message);
        }
        return candidacy;
    }
}
