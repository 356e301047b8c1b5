package io.binnacle.raft.core;

import io.binnacle.base.Check;
import io.binnacle.raft.EntrySlice;
import io.binnacle.raft.HardState;
import io.binnacle.raft.LogRead;
import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import io.binnacle.raft.NodeId;
import io.binnacle.raft.Ready;
import io.binnacle.raft.Role;
import io.binnacle.raft.Snapshot;
import io.binnacle.raft.SoftState;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Builds each Ready: the state changes since the previous one, and the data to persist, apply and send. */
final class Readies {

    private final Core core;
    private final boolean async;

    // The state reported by the last Ready.
    private long shownLeader;
    private Role shownRole;
    private HardState shownHard;

    /** Set while the storage fetches committed entries that are not in memory. */
    private boolean waitsForStorage;
    /** Synchronous mode: self-addressed messages to step once the Ready has been processed. */
    private final List<Message> onAdvance = new ArrayList<>();

    Readies(Core core) {
        this.core = core;
        this.async = core.options.asyncStorageWrites();
        this.shownLeader = core.leader();
        this.shownRole = core.role();
        this.shownHard = core.hardState();
    }

    /** Forces the next Ready to include the hard state. */
    void forgetHardState() {
        shownHard = HardState.EMPTY;
    }

    void storageFetched() {
        waitsForStorage = false;
    }

    boolean hasReady() {
        return !core.outbox.isEmpty()
                || core.log.unstable().hasNextEntries()
                || (core.log.hasNextCommitted() && !waitsForStorage)
                || softChanged()
                || hardChanged()
                || core.log.unstable().nextSnapshot() != null;
    }

    Ready next() {
        Check.that(onAdvance.isEmpty(), "two readies without advance() between them");
        SoftState soft = softChanged() ? new SoftState(core.leader(), core.role()) : null;
        HardState hard = hardChanged() ? core.hardState() : null;
        EntrySlice entries = core.log.unstable().nextEntries();
        Snapshot snapshot = core.log.unstable().nextSnapshot();
        EntrySlice committed = nextCommitted();
        boolean mustSync = !entries.isEmpty()
                || (hard != null && (hard.term() != shownHard.term() || hard.vote() != shownHard.vote()));
        List<Message> messages = core.outbox.takeMessages();
        List<Message> afterAppend = core.outbox.takeAfterAppend();
        boolean acknowledgeStorage = core.log.unstable().hasEntries() || snapshot != null;

        if (async) {
            if (!entries.isEmpty() || hard != null || snapshot != null || !afterAppend.isEmpty()) {
                messages.add(storageAppend(entries, hard, snapshot, afterAppend, acknowledgeStorage));
            }
            if (!committed.isEmpty()) messages.add(storageApply(committed));
        } else {
            for (Message message : afterAppend) (message.to() == core.id ? onAdvance : messages).add(message);
            if (acknowledgeStorage) onAdvance.add(storageAppendResponse(snapshot));
            if (!committed.isEmpty()) onAdvance.add(storageApplyResponse(committed));
        }
        shownLeader = core.leader();
        shownRole = core.role();
        if (hard != null) shownHard = hard;
        core.log.unstable().acceptInProgress();
        if (!committed.isEmpty()) core.log.acceptApplying(committed);
        return new Ready(soft, hard, core.outbox.takeReadStates(), entries, snapshot, committed, messages, mustSync);
    }

    /** Drains the messages to step after the last Ready has been processed. Stepping does not add to the result. */
    List<Message> takeOnAdvance() {
        List<Message> taken = List.copyOf(onAdvance);
        onAdvance.clear();
        return taken;
    }

    private boolean softChanged() {
        return core.leader() != shownLeader || core.role() != shownRole;
    }

    private boolean hardChanged() {
        return core.term() != shownHard.term()
                || core.votedFor() != shownHard.vote()
                || core.log.committed() != shownHard.commit();
    }

    private EntrySlice nextCommitted() {
        return switch (core.log.nextCommitted()) {
            case EntrySlice found -> found;
            case LogRead.Missing missing -> {
                Check.that(missing == LogRead.Missing.PENDING, "committed entries are missing from the log");
                waitsForStorage = true;
                yield EntrySlice.EMPTY;
            }
        };
    }

    private Message storageAppend(
            EntrySlice entries,
            @Nullable HardState hard,
            @Nullable Snapshot snapshot,
            List<Message> afterAppend,
            boolean acknowledge) {
        List<Message> responses = afterAppend;
        if (acknowledge) {
            responses = new ArrayList<>(afterAppend.size() + 1);
            responses.addAll(afterAppend);
            responses.add(storageAppendResponse(snapshot));
        }
        HardState state = hard == null ? HardState.EMPTY : hard;
        return new Message(
                MessageType.STORAGE_APPEND,
                NodeId.APPEND_THREAD,
                core.id,
                state.term(),
                0,
                0,
                entries,
                state.commit(),
                snapshot,
                false,
                0,
                null,
                state.vote(),
                responses);
    }

    /**
     * Acknowledges that all entries up to the current end of the log are persisted. Also sent when this Ready has no
     * entries but earlier ones are still being written: their acknowledgements are ignored if the term has since
     * changed, so one must follow in this term.
     */
    private Message storageAppendResponse(@Nullable Snapshot snapshot) {
        boolean unstable = core.log.unstable().hasEntries();
        return new Message(
                MessageType.STORAGE_APPEND_RESP,
                core.id,
                NodeId.APPEND_THREAD,
                core.term(),
                unstable ? core.log.lastTerm() : 0,
                unstable ? core.log.lastIndex() : 0,
                EntrySlice.EMPTY,
                0,
                snapshot,
                false,
                0,
                null,
                0,
                List.of());
    }

    private Message storageApply(EntrySlice committed) {
        return new Message(
                MessageType.STORAGE_APPLY,
                NodeId.APPLY_THREAD,
                core.id,
                0,
                0,
                0,
                committed,
                0,
                null,
                false,
                0,
                null,
                0,
                List.of(storageApplyResponse(committed)));
    }

    private Message storageApplyResponse(EntrySlice committed) {
        return Message.carrying(MessageType.STORAGE_APPLY_RESP, core.id, NodeId.APPLY_THREAD, committed);
    }
}
