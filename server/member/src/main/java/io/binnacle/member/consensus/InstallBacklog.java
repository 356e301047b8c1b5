package io.binnacle.member.consensus;

import io.binnacle.raft.Message;
import io.binnacle.raft.MessageType;
import java.util.ArrayDeque;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The stored snapshot that the apply loop is installing, and the batches stored after it. They stay in memory until the
 * install completes, which takes minutes for a large database. Part of the consensus agent.
 */
final class InstallBacklog {
    /** The heap that a batch takes besides its entries. */
    private static final int BATCH_BYTES = 512;

    private final ArrayDeque<Message> batches = new ArrayDeque<>();
    private final long bytesMax;
    private long bytes;

    InstallBacklog(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    boolean isEmpty() {
        return batches.isEmpty();
    }

    /** Whether there is room for what a peer's message brings. A leader repeats an append that is dropped. */
    boolean admits(Message message) {
        return bytes <= bytesMax || message.type() != MessageType.APP;
    }

    void add(Message batch) {
        batches.add(batch);
        bytes += bytesOf(batch);
    }

    /** Passes on the first snapshot and all batches up to the next one, which it returns. */
    @Nullable
    Message installed(Consumer<Message> each) {
        do {
            Message batch = batches.remove();
            bytes -= bytesOf(batch);
            each.accept(batch);
        } while (!batches.isEmpty() && batches.element().snapshot() == null);
        return batches.peek();
    }

    private static long bytesOf(Message batch) {
        return BATCH_BYTES + batch.entries().encodedBytes();
    }
}
