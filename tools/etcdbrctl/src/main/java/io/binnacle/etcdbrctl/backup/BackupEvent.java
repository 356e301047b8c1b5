package io.binnacle.etcdbrctl.backup;

import io.binnacle.base.text.HumanBytes;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a running backup reports. */
public sealed interface BackupEvent {
    /** A line for the log. */
    String message();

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
    record Following(String endpoint, long revision) implements BackupEvent {
        @Override
        public String message() {
            return "following " + endpoint + " after revision " + revision;
        }
    }

    /** A base is about to be taken. It is unexpected after a gap, a change of history or a failed verification. */
    record BaseNeeded(String reason, boolean unexpected) implements BackupEvent {
        static BaseNeeded after(Relation.Break relation) {
            return new BaseNeeded(relation.reason(), relation.unexpected());
        }

        @Override
        public String message() {
            return "taking a full snapshot: " + reason;
        }
    }

    /** An object and its record are durable. */
    record Saved(Stored object, long nanos) implements BackupEvent {
        @Override
        public String message() {
            return "saved " + object.name() + " (" + HumanBytes.format(object.storedBytes()) + ")";
        }
    }

    /** Sent each period in which the cluster responds, even while the store does not. */
    record Observed(long clusterRevision, long storedRevision) implements BackupEvent {
        @Override
        public String message() {
            return "the cluster is at revision " + clusterRevision + ", the backup at " + storedRevision;
        }
    }

    /** Everything that the cluster had acknowledged at that moment is in the store. */
    record Fresh(long revision, Instant asOf) implements BackupEvent {
        @Override
        public String message() {
            return "the backup is complete as of " + asOf + ", at revision " + revision;
        }
    }

    /**
     * What the store holds; sent after each look at it.
     *
     * @param base the newest base
     * @param deltas the deltas after it
     * @param storedBytes the size of all bases and deltas
     * @param verified when the last verification passed; null if it failed or there was none
     */
    record Surveyed(
            Stored base,
            List<Stored> deltas,
            long storedBytes,
            @Nullable Instant verified) implements BackupEvent {
        @Override
        public String message() {
            return "the newest full snapshot is " + base.name() + "; deltas after it: " + deltas.size();
        }
    }

    /** Whether the store's journal and listing say that its newest state can be restored. */
    record Audited(boolean restorable) implements BackupEvent {
        @Override
        public String message() {
            return "the newest state in the store " + (restorable ? "can" : "cannot") + " be restored";
        }
    }

    /** Something that is no failure, but that the operator should know. */
    record Warning(String message) implements BackupEvent {}

    /** A trial restore passed. */
    record Verified(long revision, long nanos) implements BackupEvent {
        @Override
        public String message() {
            return "verified that revision " + revision + " can be restored";
        }
    }

    /** Old objects were deleted. */
    record Pruned(int fulls, int deltas) implements BackupEvent {
        @Override
        public String message() {
            return "deleted old backups: " + fulls + " full, " + deltas + " delta";
        }
    }

    /** The secondary store has caught up. */
    record Synced(int objects, long bytes) implements BackupEvent {
        @Override
        public String message() {
            return "objects copied to the secondary store: " + objects + " (" + HumanBytes.format(bytes) + ")";
        }
    }

    /** An attempt failed after this much time. */
    record Failed(Duty duty, String reason, long nanos) implements BackupEvent {
        @Override
        public String message() {
            return "failed to " + duty.task + ": " + reason;
        }
    }

    /** A thread died of a bug, so the process must end. */
    record Crashed(String reason, Throwable cause) implements BackupEvent {
        @Override
        public String message() {
            return reason + ": " + cause;
        }
    }
}
