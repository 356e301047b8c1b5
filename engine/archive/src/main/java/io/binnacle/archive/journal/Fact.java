package io.binnacle.archive.journal;

import io.binnacle.archive.format.ObjectName;
import io.binnacle.base.Bytes;
import io.binnacle.base.Digests;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One statement in the journal. None holds a key or value of the cluster. */
public sealed interface Fact
        permits Item,
                Fact.Began,
                Fact.Seen,
                Fact.Digest,
                Fact.Verified,
                Fact.Restored,
                Fact.Pinned,
                Fact.Pruned,
                Fact.Configured {

    /** A timeline began. Its cluster id is 0 if it was inferred from names, and its parent 0 if there is none. */
    record Began(long timeline, long clusterId, long parent, long parentRevision, String reason, Instant time)
            implements Fact {
        /** The reason of a timeline in the trunk that goes on from an accepted branch. */
        public static final String MOVED = "the cluster was accepted, and moves to the trunk";

        /** Stands in for a beginning that has no record, given the timeline's first object. */
        public static Began found(Item first, long clusterId) {
            return new Began(first.timeline(), clusterId, 0, 0, "found in the store", first.time());
        }

        /** The reason of a timeline whose cluster is that of an earlier one, which another has followed. */
        public static String returnOf(long timeline) {
            return "the cluster of timeline " + timeline + " is back";
        }

        public boolean isReturn() {
            return reason.equals(returnOf(parent));
        }

        public boolean isMove() {
            return reason.equals(MOVED);
        }

        public boolean isMoveOf(long timeline) {
            return isMove() && parent != 0 && parent == timeline;
        }

        /**
         * An id for a cluster that is restored from this timeline. Its second half is a checksum of the first and of
         * this time, which every copy of the archive keeps.
         */
        public long issueClusterId(int firstHalf) {
            ByteBuffer input = ByteBuffer.allocate(Integer.BYTES + Long.BYTES)
                    .putInt(firstHalf)
                    .putLong(time.toEpochMilli());
            int checksum =
                    ByteBuffer.wrap(Digests.sha256().digest(input.array())).getInt();
            return (long) firstHalf << Integer.SIZE | Integer.toUnsignedLong(checksum);
        }

        public boolean hasIssued(long cluster) {
            return issueClusterId((int) (cluster >>> Integer.SIZE)) == cluster;
        }
    }

    /** All of the archive's settings, whose names and values hold no space. The highest serial number counts. */
    record Configured(long serial, Map<String, String> values) implements Fact {

        /** The settings of an archive that has recorded none. */
        public static final Configured NONE = new Configured(0, Map.of());
    }

    /** A writer was alive and had stored everything up to a revision. See {@link Observation} for the rest. */
    record Seen(
            long timeline,
            long revision,
            Instant time,
            Map<Long, Long> granted,
            Set<Long> ended,
            boolean allLeases,
            long compactRevision,
            Users users,
            @Nullable LiveHash hash)
            implements Fact {

        /** A writer that records nothing for longer than this may have been down. */
        private static final Duration SILENCE = Duration.ofSeconds(30);

        /** Whether a writer that was next heard of at that time may have been down in between. */
        public boolean silentUntil(Instant next) {
            return time.plus(SILENCE).isBefore(next);
        }

        /** This statement about another timeline. */
        public Seen in(long other) {
            return new Seen(other, revision, time, granted, ended, allLeases, compactRevision, users, hash);
        }

        /** Whether the base already holds what this tells. */
        public boolean precedes(Item base) {
            return revision <= base.last() && time.isBefore(base.time());
        }

        /** Whether the last of these that knew the cluster's users and roles saw others than the last base holds. */
        public static boolean oweUsers(List<Seen> inOrder) {
            Seen base = inOrder.reversed().stream()
                    .filter(one -> one.users instanceof Users.Stored)
                    .findFirst()
                    .orElse(null);
            if (base == null) return false;
            for (Seen one : inOrder.reversed()) {
                boolean later = one.revision > base.revision || !one.time.isBefore(base.time);
                if (later && one.users instanceof Users.Live(long live))
                    return !base.users.equals(new Users.Stored(live));
            }
            return false;
        }

        /** Whether it tells no more than that time has passed. */
        boolean repeats(Seen earlier) {
            return timeline == earlier.timeline
                    && compactRevision == earlier.compactRevision
                    && granted.isEmpty()
                    && ended.isEmpty()
                    && !allLeases
                    && users instanceof Users.Untold
                    && hash == null;
        }
    }

    /** The blinded digest of the last revision in the newest base or delta. */
    record Digest(boolean ofBase, long revision, Bytes blinded) implements Fact {}

    /** A base and its deltas up to a revision were restored as a test. */
    record Verified(ObjectName base, long revision, Instant time, Verdict verdict) implements Fact {
        public boolean passed() {
            return verdict instanceof Verdict.Passed;
        }

        public boolean disputed() {
            return verdict instanceof Verdict.Disputed;
        }

        /** Empty if they passed. */
        public String failure() {
            return verdict.failure();
        }
    }

    /** A revision was restored for a cluster that starts at {@code newRevision}. */
    record Restored(long timeline, long revision, long newRevision, long clusterId, Instant time) implements Fact {}

    /** A base and its deltas up to a revision are being read. Replaces the pin with the same id. */
    record Pinned(long id, ObjectName base, long revision, Instant expires) implements Fact {

        /** The fact that removes this pin. */
        public Pinned released() {
            return new Pinned(id, base, revision, Instant.EPOCH);
        }

        /** Whether the reader may need this object. */
        public boolean covers(ObjectName name) {
            return name.base() ? name.equals(base) : name.last() > base.last() && name.first() <= revision;
        }
    }

    /** Objects have left the archive and may be deleted. The same id comes again with those that are left. */
    record Pruned(long id, List<ObjectName> names) implements Fact {

        public static Pruned of(List<ObjectName> names) {
            return new Pruned(new SecureRandom().nextLong(), List.copyOf(names));
        }
    }
}
