package io.binnacle.raft;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The work the caller must do as a result of the inputs so far.
 *
 * <p>In synchronous mode, persist {@code entries}, {@code hardState} and {@code snapshot} (with a sync if
 * {@code mustSync}), then send {@code messages}, apply {@code committedEntries}, and call {@code advance()}. A leader
 * may send before persisting. In asynchronous mode all work is in {@code messages}, including those addressed to
 * {@link NodeId#APPEND_THREAD} and {@link NodeId#APPLY_THREAD}; the other fields only repeat that information. When an
 * agent completes a message, it sends that message's {@code responses}, passing those addressed to this member to
 * {@code step}.
 *
 * @param softState the role and leader, if changed
 * @param hardState the hard state to persist, if changed
 * @param readStates the results of read-index requests
 * @param entries the entries to persist
 * @param snapshot the snapshot to persist before {@code entries}, or null
 * @param committedEntries the entries to apply
 * @param messages the messages to send
 * @param mustSync whether the write must be synced, because there are entries or the term or vote changed
 */
public record Ready(
        @Nullable SoftState softState,
        @Nullable HardState hardState,
        List<ReadState> readStates,
        EntrySlice entries,
        @Nullable Snapshot snapshot,
        EntrySlice committedEntries,
        List<Message> messages,
        boolean mustSync) {}
