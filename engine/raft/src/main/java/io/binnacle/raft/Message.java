package io.binnacle.raft;

import io.binnacle.base.Bytes;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A message between members, or between the core and its local agents: raftpb.Message.
 *
 * <p>The type determines which fields are on the wire. {@code from} is always present, and so is {@code term} except in
 * PROP and READ_INDEX. The remaining fields by type are APP: index, logTerm, commit, entries (if any); APP_RESP: index,
 * plus reject, rejectHint and logTerm in a rejection; VOTE, PRE_VOTE: index, logTerm, context (if any); their
 * responses: reject if true, plus commit and logTerm from a removed member; HEARTBEAT: commit, context (if any);
 * HEARTBEAT_RESP: context (if any); SNAP: snapshot; PROP, READ_INDEX: entries; READ_INDEX_RESP: index, entries.
 *
 * @param from the sender; in TRANSFER_LEADER, the transfer target
 * @param term the sender's term; 0 in local messages, PROP and READ_INDEX
 * @param logTerm the term of the entry at {@code index}, at {@code rejectHint} in a rejecting APP_RESP, or at
 *     {@code commit} in a rejected vote
 * @param index the entry before {@code entries}, the candidate's last entry, the last matching entry, or the read index
 * @param entries the entries to propose, append or apply
 * @param commit the sender's commit index
 * @param snapshot used in SNAP, and in STORAGE_APPEND and its response
 * @param rejectHint the follower's estimate of where the logs may still match
 * @param context marks a vote request as a leadership transfer, or carries the read-index position verbatim through a
 *     heartbeat
 * @param vote in STORAGE_APPEND, the vote to persist
 * @param responses in STORAGE_APPEND and STORAGE_APPLY, the messages to send on completion
 */
public record Message(
        MessageType type,
        long to,
        long from,
        long term,
        long logTerm,
        long index,
        EntrySlice entries,
        long commit,
        @Nullable Snapshot snapshot,
        boolean reject,
        long rejectHint,
        @Nullable Bytes context,
        long vote,
        List<Message> responses) {

    /** The context of a vote request triggered by the leader's TIMEOUT_NOW. */
    public static final Bytes CAMPAIGN_TRANSFER = Bytes.utf8("CampaignTransfer");

    /** Whether this vote request is part of a leadership transfer. */
    public boolean isTransferCampaign() {
        return context != null && context.equals(CAMPAIGN_TRANSFER);
    }

    /** A message with no payload. */
    public static Message bare(MessageType type, long to, long from, long term) {
        return new Message(type, to, from, term, 0, 0, EntrySlice.EMPTY, 0, null, false, 0, null, 0, List.of());
    }

    /** A message that carries entries only: PROP, READ_INDEX. */
    public static Message carrying(MessageType type, long to, long from, EntrySlice entries) {
        return new Message(type, to, from, 0, 0, 0, entries, 0, null, false, 0, null, 0, List.of());
    }

    /** A message that carries an index: APP_RESP. */
    public static Message indexed(MessageType type, long to, long from, long term, long index) {
        return new Message(type, to, from, term, 0, index, EntrySlice.EMPTY, 0, null, false, 0, null, 0, List.of());
    }

    /** A rejected vote or a failed snapshot. The entry (logTerm, commit) is committed, unless both are 0. */
    public static Message refusal(MessageType type, long to, long from, long term, long logTerm, long commit) {
        return new Message(
                type, to, from, term, logTerm, 0, EntrySlice.EMPTY, commit, null, true, 0, null, 0, List.of());
    }

    /** A response that rejects an APP. */
    public static Message rejectedAppend(long to, long from, long term, long index, long hint, long hintTerm) {
        return new Message(
                MessageType.APP_RESP,
                to,
                from,
                term,
                hintTerm,
                index,
                EntrySlice.EMPTY,
                0,
                null,
                true,
                hint,
                null,
                0,
                List.of());
    }

    /** A request to append entries after the entry (logTerm, index). */
    public static Message append(
            long to, long from, long term, long logTerm, long index, EntrySlice entries, long commit) {
        return new Message(
                MessageType.APP, to, from, term, logTerm, index, entries, commit, null, false, 0, null, 0, List.of());
    }

    /** A request for a vote or pre-vote, with the candidate's last entry. */
    public static Message voteRequest(
            MessageType type, long to, long from, long term, long logTerm, long index, @Nullable Bytes context) {
        return new Message(
                type, to, from, term, logTerm, index, EntrySlice.EMPTY, 0, null, false, 0, context, 0, List.of());
    }

    /** A snapshot to install. */
    public static Message install(long to, long from, long term, Snapshot snapshot) {
        return new Message(
                MessageType.SNAP, to, from, term, 0, 0, EntrySlice.EMPTY, 0, snapshot, false, 0, null, 0, List.of());
    }

    /** A heartbeat or heartbeat response. */
    public static Message heartbeat(
            MessageType type, long to, long from, long term, long commit, @Nullable Bytes context) {
        return new Message(type, to, from, term, 0, 0, EntrySlice.EMPTY, commit, null, false, 0, context, 0, List.of());
    }

    /** Returns a copy with more responses to send on completion, after the existing ones. */
    public Message andThen(List<Message> more) {
        List<Message> all = new ArrayList<>(responses.size() + more.size());
        all.addAll(responses);
        all.addAll(more);
        return new Message(
                type,
                to,
                from,
                term,
                logTerm,
                index,
                entries,
                commit,
                snapshot,
                reject,
                rejectHint,
                context,
                vote,
                all);
    }
}
