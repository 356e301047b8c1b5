package io.binnacle.member.state.commands;

import io.binnacle.backend.Backend;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.raft.EntryType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.confchange.ConfChange;
import io.binnacle.raft.confchange.ConfChangeV2;
import io.binnacle.raft.confchange.MalformedChange;
import io.binnacle.raft.confchange.MembershipChange;
import java.io.IOException;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies membership change entries: validates them against the current members, stores the result and returns the
 * change to pass to the consensus core. Apply agent only.
 */
public record ConfChanges(Membership membership, Backend backend, int learnersMax) {

    private static final Bytes CONF_STATE = Bytes.utf8("confState");

    /**
     * The result of a membership change.
     *
     * @param change the change for the consensus core; a rejected change has no node id, which makes it a no-op there
     * @param requestId the id the proposer is waiting on; 0 for none
     */
    public record Applied(ConfChange change, long requestId, Outcome outcome) {}

    /** Applies or rejects the entry's change. */
    public Applied apply(long index, @Nullable Bytes data) {
        ConfChange change = read(index, data);
        Refusal refusal = carryOut(index, change);
        if (refusal == null) {
            storeConfState();
            return new Applied(change, change.id(), Outcome.OK);
        }
        ConfChange nobody = new ConfChange(change.id(), change.idSet(), change.type(), NodeId.NONE, change.context());
        return new Applied(nobody, change.id(), new Outcome.Refused(refusal));
    }

    private static ConfChange read(long index, @Nullable Bytes data) {
        try {
            return switch (MembershipChange.of(EntryType.CONF_CHANGE, data)) {
                case ConfChange one -> one;
                case ConfChangeV2 unused ->
                    throw new IllegalStateException("entry " + index + " changes several members at once");
            };
        } catch (MalformedChange malformed) {
            throw new UnreadableEntry(index, malformed.getMessage(), malformed);
        }
    }

    private @Nullable Refusal carryOut(long index, ConfChange change) {
        return switch (change.type()) {
            case ADD_NODE, ADD_LEARNER_NODE -> add(index, change);
            case REMOVE_NODE -> {
                Refusal refusal = membership.mayRemove(change.nodeId());
                if (refusal == null) membership.remove(change.nodeId());
                yield refusal;
            }
            case UPDATE_NODE -> {
                Member wanted = member(index, change);
                Refusal refusal = membership.mayUpdate(wanted);
                Member present = membership.state().member(wanted.id());
                if (refusal == null && present != null) membership.put(present.withPeerUrls(wanted.peerUrls()));
                yield refusal;
            }
        };
    }

    private @Nullable Refusal add(long index, ConfChange change) {
        Member wanted = member(index, change);
        boolean promote = isPromotion(index, change);
        Refusal refusal = membership.mayAdd(wanted, promote, learnersMax);
        if (refusal != null) return refusal;
        Member present = membership.state().member(wanted.id());
        membership.put(promote && present != null ? present.promoted() : wanted);
        return null;
    }

    private static Member member(long index, ConfChange change) {
        try {
            Member member = Member.fromJson(change.context() == null ? Bytes.EMPTY : change.context());
            if (member.id() == change.nodeId()) return member;
            throw new IllegalStateException("entry " + index + " changes member " + Member.hex(change.nodeId())
                    + " but describes " + Member.hex(member.id()));
        } catch (IOException malformed) {
            throw new UnreadableEntry(index, malformed.getMessage(), malformed);
        }
    }

    /** Whether this entry's change promotes a learner to a voter. */
    public static boolean isPromotion(long index, ConfChange change) {
        Bytes context = change.context() == null ? Bytes.EMPTY : change.context();
        try {
            return Json.parse(context).get("isPromote").isTrue();
        } catch (IOException malformed) {
            throw new UnreadableEntry(index, malformed.getMessage(), malformed);
        }
    }

    /** Stores the voting configuration in etcd's format, which omits empty lists. */
    private void storeConfState() {
        List<BigInteger> voters = new ArrayList<>();
        List<BigInteger> learners = new ArrayList<>();
        for (Member member : membership.state().members()) {
            (member.learner() ? learners : voters).add(new BigInteger(Long.toUnsignedString(member.id())));
        }
        JsonObject json = new JsonObject();
        if (!voters.isEmpty()) json.list("voters", voters);
        if (!learners.isEmpty()) json.list("learners", learners);
        backend.put(Bucket.META, CONF_STATE, json.put("auto_leave", false).toBytes());
    }
}
