package io.binnacle.etcdbrctl.backup;

import io.binnacle.archive.journal.Item;
import io.binnacle.base.text.HumanBytes;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a running backup reports. */
public sealed interface BackupEvent {

    /** The parts of the work, which fail independently. */
    enum Duty {
        WATCH("follow the cluster"),
        DELTA("store changes"),
        BASE("take a full snapshot"),
        VERIFY("verify the backup"),
        AUDIT("find a backup that can be restored"),
        PRUNE("delete old backups"),
        SYNC("copy to the secondary store");

        private final String task;

        Duty(String task) {
            this.task = task;
        }
    }

    /** The watch runs, and continues the backup after this revision. */
    record Following(String endpoint, long revision) implements BackupEvent {}

    /** A base is about to be taken. It is unexpected after a gap, a change of history or a failed verification. */
    record BaseNeeded(String reason, boolean unexpected) implements BackupEvent {}

    /** An object and its record are durable. */
    record Saved(Item object, long nanos) implements BackupEvent {}

    /** Sent each period in which the cluster responds, even while the store does not. */
    record Observed(long clusterRevision, long storedRevision) implements BackupEvent {}

    /** Everything that the cluster had acknowledged at that moment is in the store. */
    record Fresh(long revision, Instant asOf) implements BackupEvent {}

    /**
     * What the store holds; sent after each look at it.
     *
     * @param base the newest base
     * @param deltas the deltas after it
     * @param storedBytes the size of all bases and deltas
     * @param verified when the last verification passed; null if it failed or there was none
     */
    record Surveyed(
            Item base,
            List<Item> deltas,
            long storedBytes,
            @Nullable Instant verified) implements BackupEvent {}

    /** Whether the store's journal and listing say that its newest state can be restored, and who else wants it. */
    record Audited(boolean restorable, int rivals) implements BackupEvent {}

    /** Something that is no failure, but that the operator should know. */
    record Warning(String text) implements BackupEvent {}

    /** How far work has come. */
    record Progress(String text) implements BackupEvent {}

    /** A trial restore passed. */
    record Verified(long revision) implements BackupEvent {}

    /** Old objects were deleted. */
    record Pruned(int fulls, int deltas) implements BackupEvent {}

    /** An attempt failed after this much time. */
    record Failed(Duty duty, String reason, long nanos) implements BackupEvent {}

    /** A thread died of a bug, so the process must end. */
    record Crashed(String reason, Throwable cause) implements BackupEvent {}

    /** A line for the log. */
    default String message() {
        return switch (this) {
            case Following watch -> "following " + watch.endpoint + " after revision " + watch.revision;
            case BaseNeeded need -> "taking a full snapshot: " + need.reason;
            case Saved saved ->
                "saved " + saved.object.path() + " (" + HumanBytes.format(saved.object.storedBytes()) + ")";
            case Observed observed ->
                "the cluster is at revision " + observed.clusterRevision + ", the backup at " + observed.storedRevision;
            case Fresh fresh -> "the backup is complete as of " + fresh.asOf + ", at revision " + fresh.revision;
            case Surveyed survey ->
                "the newest full snapshot is " + survey.base.path() + "; deltas after it: " + survey.deltas.size();
            case Audited audit ->
                "the newest state in the store " + (audit.restorable ? "can" : "cannot") + " be restored";
            case Warning warning -> warning.text;
            case Progress progress -> progress.text;
            case Verified verified -> "verified that revision " + verified.revision + " can be restored";
            case Pruned pruned -> "deleted old backups: " + pruned.fulls + " full, " + pruned.deltas + " delta";
            case Failed failed -> "failed to " + failed.duty.task + ": " + failed.reason;
            case Crashed crashed -> crashed.reason + ": " + crashed.cause;
        };
    }
}
