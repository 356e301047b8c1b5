package io.binnacle.toolkit.restore;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.archive.history.ObjectMeta;
import io.binnacle.archive.history.Scope;
import io.binnacle.archive.history.WriteOrder;
import io.binnacle.base.Bytes;
import io.binnacle.command.Flag;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Returns some keys of a live cluster to their values in a backup. Not thread-safe.
 *
 * <ol>
 *   <li>{@link #compare} finds the keys that differ, and spools a write for each to a file.
 *   <li>The caller shows the differences and any {@link #danger}, and asks the operator.
 *   <li>{@link #write} sends the writes, owners first. It skips a key that has changed since the comparison.
 * </ol>
 */
public final class PutBack implements Closeable {
    /** The namespace was already being deleted at the chosen moment. */
    public static final class Incomplete extends IOException {
        private static final long serialVersionUID = 1;

        private Incomplete(String name) {
            super(name + " was already being deleted at that moment, so it is incomplete and Kubernetes would delete"
                    + " it again");
        }
    }

    /** Knows the TTL in seconds that a lease of the past was granted with. */
    @FunctionalInterface
    public interface Ttls {
        /** Asked for each lease that a written key has. */
        long of(long lease) throws IOException;
    }

    public static final Flag WITH_HELD =
            Flag.bool("with-held", "also change keys on a living lease, which may take a lock from its holder");

    private final Scope scope;
    private final boolean deleteNewer;
    private final boolean dropLeased;
    private final Consumer<String> warnings;
    private final WriteOrder writes;
    private final EncryptionKeys encryption;
    private final Difference.Counts counts = new Difference.Counts();
    private final List<Long> revisions = new ArrayList<>();
    private long newerKept;
    private long leasedOmitted;
    private long declined;
    private long terminating;
    private long owned;

    /**
     * Spools into a file in the scratch directory.
     *
     * @param deleteNewer whether to delete the keys that did not exist then
     * @param dropLeased whether to leave out the keys that had a lease
     */
    public PutBack(Scope scope, boolean deleteNewer, boolean dropLeased, Path scratch, Consumer<String> warnings)
            throws IOException {
        this.scope = scope;
        this.deleteNewer = deleteNewer;
        this.dropLeased = dropLeased;
        this.warnings = warnings;
        writes = new WriteOrder(scope.kubernetes(), scratch);
        encryption = new EncryptionKeys(scope.kubernetes());
    }

    /** Compares the scope's keys now and then, and shows each write that {@code wanted} does not decline. */
    public void compare(OrderedPairs live, OrderedPairs past, Predicate<Difference> wanted, Difference.Visitor planned)
            throws IOException {
        Difference.each(live, past, difference -> {
            checkMarks(difference);
            KeyValue old = difference.to();
            Difference.Kind kind = difference.kind();
            if (kind == Difference.Kind.UNCHANGED) {
                counts.count(kind);
            } else if (old == null && !deleteNewer) {
                newerKept++;
            } else if (old != null && old.lease() != 0 && dropLeased) {
                leasedOmitted++;
            } else if (!wanted.test(difference)) {
                declined++;
            } else {
                counts.count(kind);
                if (old != null) encryption.need(old);
                if (difference.from() == null && hasOwners(difference)) owned++;
                planned.accept(difference);
                GuardedWrites.spool(difference, writes);
            }
        });
    }

    /**
     * Looks for objects with a {@code deletionTimestamp}, which Kubernetes would delete again once they are written.
     */
    private void checkMarks(Difference difference) throws IOException {
        KubernetesKey object = scope.kubernetes().parse(difference.key());
        if (object == null) return;
        String name = "namespace " + Log.printable(object.namespace());
        if (isTerminating(difference.to())) {
            if (object.isNamespace() && scope.shape() == Scope.Shape.NAMESPACE) throw new Incomplete(name);
            if (difference.kind() != Difference.Kind.UNCHANGED) terminating++;
        } else if (object.isNamespace() && difference.to() != null && isTerminating(difference.from())) {
            warnings.accept(
                    name + " is still being deleted, which may take written keys too: run this again afterwards");
        }
    }

    private static boolean isTerminating(@Nullable KeyValue pair) {
        return pair != null && ObjectMeta.isTerminating(pair.value());
    }

    private boolean hasOwners(Difference difference) {
        KeyValue past = difference.to();
        if (past == null || scope.kubernetes().parse(past.key()) == null) return false;
        ObjectMeta meta = ObjectMeta.read(past.value());
        return meta != null && !meta.owners().isEmpty();
    }

    /** Warns of the objects that Kubernetes may delete again once they are written. */
    public void warnOfDeletions() {
        if (terminating > 0) {
            warnings.accept(
                    "objects that were marked for deletion then, which Kubernetes will delete again: " + terminating);
        }
        // The garbage collector remembers deleted owners, and may hear of an object before it hears of its owner.
        if (owned > 0 && changes() > 1) {
            warnings.accept(
                    "objects with owners, which the garbage collector may delete again unless kube-controller-manager"
                            + " is stopped meanwhile: "
                            + owned);
        }
    }

    /** Whether there is nothing to write because none of the keys existed then. */
    public boolean foundNothing() {
        return counts.changes() + counts.remaining() + leasedOmitted + declined == 0;
    }

    public long count(Difference.Kind kind) {
        return counts.of(kind);
    }

    /** The number of keys to write. */
    public long changes() {
        return counts.changes();
    }

    /** The number of keys that did not exist then, and stay. */
    public long newerKept() {
        return newerKept;
    }

    public long declined() {
        return declined;
    }

    public long leasedOmitted() {
        return leasedOmitted;
    }

    /** Why the API server may be unable to read what is written; empty if nothing suggests that. */
    public String danger(LiveCluster cluster) throws IOException {
        List<String> unused = encryption.unused(cluster);
        if (unused.isEmpty()) return "";
        return "no live value is encrypted with " + String.join(" or ", unused)
                + ", so the API server may be unable to read the old ones";
    }

    /** Writes once, and returns how many keys were written. {@code skips} is told each other key, and why. */
    public long write(LiveCluster cluster, Ttls ttls, BiConsumer<Bytes, String> skips) throws IOException {
        return new GuardedWrites(cluster, ttls, skips, revisions::add).apply(writes);
    }

    /** The revisions that {@link #write} has made, in order. */
    public List<Long> revisions() {
        return List.copyOf(revisions);
    }

    @Override
    public void close() throws IOException {
        writes.close();
    }
}
