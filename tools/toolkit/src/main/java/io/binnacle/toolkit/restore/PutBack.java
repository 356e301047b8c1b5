package io.binnacle.toolkit.restore;

import io.binnacle.archive.history.WriteOrder;
import io.binnacle.base.Bytes;
import io.binnacle.command.CommandFailure;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.restore.OrderedPairs;
import io.binnacle.toolkit.cli.Log;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Returns some keys of a live cluster to their values in a backup. Not thread-safe.
 *
 * <ol>
 *   <li>{@link #compare} finds the keys that differ, and plans a write for each that the {@link Safeguards} admit.
 *   <li>The caller shows the plan with its {@link #risks} and dangers, and asks the operator.
 *   <li>{@link #controllersAllow} holds back a plan that Kubernetes' controllers could spoil.
 *   <li>{@link #write} sends the writes, owners first. It skips a key that has changed since the comparison.
 * </ol>
 */
public final class PutBack implements Closeable {
    /** The namespace was already being deleted at the chosen moment. */
    public static final class Incomplete extends IOException {
        Incomplete(String name) {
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

    /** Receives the keys of a plan. */
    @FunctionalInterface
    public interface Rows {
        /** {@code omission} is null for a key that is written. */
        void accept(Difference difference, @Nullable Omission omission) throws IOException;
    }

    /** The write ended early, after it had changed the cluster. */
    public static final class Stopped extends IOException {
        private Stopped(long written, long planned, long revisionBefore, IOException cause) {
            super(
                    "wrote only some keys, %d of %d; the revision before was %d: %s"
                            .formatted(written, planned, revisionBefore, cause.getMessage()),
                    cause);
        }
    }

    /**
     * What every front end says about a plan before its keys.
     *
     * @param losses what stays lost after the plan, so that it does not end as a success
     */
    public record Risks(List<String> losses, List<String> warnings) {}

    public static final String STOP_CONTROLLERS =
            "kube-controller-manager runs, and could delete these objects again or run a job twice. Stop it on every"
                + " control plane node; with kubeadm, move /etc/kubernetes/manifests/kube-controller-manager.yaml out"
                + " of its folder, and back afterwards";

    private static final Duration CONTROLLERS_WAIT_MAX = Duration.ofMinutes(9);
    private static final int KINDS_MAX = 200;
    private static final String OTHER_KIND = "other keys";
    private static final List<Difference.Kind> BY_RISK =
            List.of(Difference.Kind.REMOVED, Difference.Kind.CHANGED, Difference.Kind.ADDED);

    private final Safeguards safeguards;
    private final DifferenceFile differences;
    private final WriteOrder writes;
    private final UnaryOperator<Bytes> original;
    private final List<Long> revisions = new ArrayList<>();
    private final EncryptionKeys encryption;
    private final ObjectWarnings warnings;
    private final ControllerLease controllers;
    private final Map<String, Long> kinds = new TreeMap<>();
    /** Indexes of the differences. */
    private final Map<Difference.Kind, BitSet> planned = new EnumMap<>(Difference.Kind.class);

    private final Map<Omission, BitSet> omitted = new EnumMap<>(Omission.class);
    private volatile ControllerLease.@Nullable Stopped stopped;
    private long unchanged;
    private long newerKept;
    private long replaced;
    private long shortfall;

    /**
     * Spools into files in the scratch directory.
     *
     * @param original for a copy, gives the key that a value is copied from; otherwise the identity
     */
    public PutBack(Safeguards safeguards, UnaryOperator<Bytes> original, Path scratch) throws IOException {
        this.safeguards = safeguards;
        this.original = original;
        differences = new DifferenceFile(scratch);
        writes = new WriteOrder(safeguards.decoder().prefixes(), scratch);
        encryption = new EncryptionKeys(safeguards.decoder());
        warnings = new ObjectWarnings(safeguards);
        controllers = new ControllerLease(safeguards.decoder());
    }

    /** Compares the keys now and then, once. {@code wanted} is false for a write that the user declines. */
    public void compare(OrderedPairs live, OrderedPairs past, Predicate<Difference> wanted) throws IOException {
        Difference.each(live, past, difference -> {
            safeguards.checkWhole(difference);
            if (difference.kind() == Difference.Kind.UNCHANGED) {
                unchanged++;
            } else if (safeguards.ignores(difference)) {
                newerKept++;
            } else {
                differences.add(difference);
            }
        });
        safeguards.survey(differences);
        differences.each(_ -> true, (index, write) -> {
            Omission omission = omission(write, wanted);
            if (omission == null || omission == Omission.RECREATED) warnings.noteJudged(write);
            if (omission == null) {
                plan(index, write);
            } else {
                omitted.computeIfAbsent(omission, _ -> new BitSet()).set(index);
                if (wanted.test(write) && safeguards.fallsShort(write, omission)) shortfall++;
            }
        });
        for (BitSet indexes : planned.values()) differences.each(indexes::get, (_, write) -> warnings.noteAgain(write));
    }

    private @Nullable Omission omission(Difference write, Predicate<Difference> wanted) {
        Omission objection = safeguards.objection(write);
        if (objection != null) return objection;
        if (!wanted.test(write)) return Omission.DECLINED;
        return write.to() != null && safeguards.decoder().isUnreadable(write.to()) ? Omission.UNREADABLE : null;
    }

    private void plan(int index, Difference write) throws IOException {
        planned.computeIfAbsent(write.kind(), _ -> new BitSet()).set(index);
        if (write.to() != null) encryption.need(write.to());
        if (safeguards.isRecreated(write)) replaced++;
        warnings.note(write);
        KubernetesKey object = safeguards.decoder().key(write.key());
        String kind = object == null ? OTHER_KIND : Log.printable(object.resource());
        kinds.merge(kinds.size() < KINDS_MAX || kinds.containsKey(kind) ? kind : OTHER_KIND, 1L, Long::sum);
        GuardedWrites.spool(write, original.apply(write.key()), writes);
    }

    /** What the plan does, its risk first. {@code adds} is the verb for the keys that are missing. */
    public String sentence(String adds) {
        List<String> verbs = List.of("deletes", "overwrites", adds);
        List<String> parts = new ArrayList<>();
        for (Difference.Kind kind : BY_RISK) {
            if (count(kind) > 0) parts.add(verbs.get(BY_RISK.indexOf(kind)) + " " + keys(count(kind)));
        }
        if (changes() == count(Difference.Kind.ADDED))
            parts.add(parts.isEmpty() ? "writes nothing" : "overwrites none");
        if (omitted() > 0) parts.add("leaves out " + keys(omitted()));
        String last = parts.removeLast();
        return "This " + (parts.isEmpty() ? "" : String.join(", ", parts) + " and ") + last + ".";
    }

    /** How many objects of each kind it writes, the most first; empty without Kubernetes' objects. */
    public String byKind() {
        if (kinds.keySet().stream().allMatch(OTHER_KIND::equals)) return "";
        return kinds.entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
                .map(kind -> kind.getKey() + " " + kind.getValue())
                .collect(Collectors.joining(", ", "By kind: ", "."));
    }

    static String keys(long count) {
        return String.format(Locale.ROOT, count == 1 ? "%d key" : "%,d keys", count);
    }

    /** Visits the deletions, the overwrites, the additions, and then what is left out. */
    public void each(Rows rows) throws IOException {
        for (Difference.Kind kind : BY_RISK) {
            BitSet indexes = planned.get(kind);
            if (indexes != null) differences.each(indexes::get, (_, one) -> rows.accept(one, null));
        }
        for (Map.Entry<Omission, BitSet> left : omitted.entrySet()) {
            differences.each(left.getValue()::get, (_, one) -> rows.accept(one, left.getKey()));
        }
    }

    /** Whether there is nothing to write because none of the keys existed then. */
    public boolean foundNothing() {
        return differences.count() + unchanged == 0;
    }

    public long count(Difference.Kind kind) {
        return kind == Difference.Kind.UNCHANGED
                ? unchanged
                : planned.getOrDefault(kind, new BitSet()).cardinality();
    }

    /** The number of keys to write. */
    public long changes() {
        return BY_RISK.stream().mapToLong(this::count).sum();
    }

    /** The number of keys that stay because they did not exist then, or were no part of the deletion. */
    public long newerKept() {
        return newerKept;
    }

    public long omitted() {
        return differences.count() - changes();
    }

    public long omitted(Omission why) {
        return omitted.getOrDefault(why, new BitSet()).cardinality();
    }

    /** How many of the omitted keys the user has named, and has not asked to leave out. */
    public long shortfall() {
        return shortfall;
    }

    /** Fails a command that has written all it planned, if that is less than the user named or lost. */
    public static void checkWhole(long shortfall, List<String> losses) throws CommandFailure {
        List<String> faults = new ArrayList<>(losses);
        if (shortfall > 0) {
            faults.addFirst("left out " + keys(shortfall)
                    + " that you named: the plan above says why, and --only-missing accepts those that exist");
        }
        if (!faults.isEmpty()) throw CommandFailure.of(1, "not all is back: " + String.join("; ", faults));
    }

    /** Asks the cluster, once. */
    public Risks risks(LiveCluster cluster, Remainder rest) throws IOException {
        List<String> losses = new ArrayList<>(warnings.losses(cluster));
        String gone = rest.check(cluster, safeguards.decoder());
        if (!gone.isEmpty()) losses.addFirst(gone);
        List<String> all = new ArrayList<>(warnings.list(cluster));
        if (racesControllers()) {
            all.addFirst(
                    safeguards.waitsForControllers() && controllers.read(cluster) != null
                            ? "objects come back with their owners, so nothing is written while"
                                    + " kube-controller-manager runs"
                            : "objects come back with their owners, so stop kube-controller-manager first, or it may"
                                    + " delete them again or run a job twice; this plan does not check that");
        }
        return new Risks(losses, all);
    }

    /** Whether Kubernetes' controllers could spoil what the plan writes. */
    public boolean racesControllers() {
        return warnings.racesControllers();
    }

    /**
     * False if the plan must wait for kube-controller-manager to stop. To see that it has takes the duration of its
     * Lease, and {@link #write} then ends as soon as it starts again. Any thread may ask.
     */
    public boolean controllersAllow(LiveCluster cluster) throws IOException {
        if (stopped != null || !racesControllers() || !safeguards.waitsForControllers()) return true;
        return switch (controllers.watch(cluster)) {
            case ControllerLease.Running _ -> false;
            case ControllerLease.Unknown _ -> true;
            case ControllerLease.Stopped seen -> {
                stopped = seen;
                yield true;
            }
        };
    }

    /** Waits until {@link #controllersAllow}, and tells the user what to do meanwhile. */
    public void awaitControllers(LiveCluster cluster, Consumer<String> advice) throws IOException {
        long endNanos = System.nanoTime() + CONTROLLERS_WAIT_MAX.toNanos();
        if (controllersAllow(cluster)) return;
        advice.accept(STOP_CONTROLLERS + ". Waiting for that");
        while (!controllersAllow(cluster)) {
            if (System.nanoTime() - endNanos >= 0)
                throw new IOException(
                        "nothing was written, since kube-controller-manager still runs: stop it, or add --"
                                + Approval.WHILE_CONTROLLERS_RUN.flag().name());
        }
    }

    /** What replacing the objects that were made anew may cost; empty if there are none. */
    public String replacementDanger() {
        if (replaced == 0) return "";
        return "this replaces objects that were made anew, so Kubernetes deletes what they own and may erase the"
                + " volumes of claims: " + keys(replaced);
    }

    /** Why the API server may be unable to read the old values; empty if nothing suggests that. */
    public String encryptionDanger(LiveCluster cluster) throws IOException {
        List<String> dangers = new ArrayList<>();
        long unreadable = omitted(Omission.UNREADABLE);
        if (unreadable > 0) {
            dangers.add("by --encryption-config the API server could not read " + keys(unreadable)
                    + ", which no flag writes");
        }
        List<String> unused = encryption.unused(cluster);
        if (!unused.isEmpty()) {
            dangers.add("no live value is " + String.join(" or ", unused)
                    + ", so the API server may be unable to read the old ones");
        }
        return String.join("; ", dangers);
    }

    /** Writes once, and returns how many keys were written. {@code skips} is told each other key, and why. */
    public long write(LiveCluster cluster, Ttls ttls, BiConsumer<Bytes, String> skips) throws IOException {
        GuardedWrites guarded = new GuardedWrites(cluster, ttls, skips, revisions::add, stopped);
        try {
            guarded.apply(writes);
            return guarded.written();
        } catch (IOException failure) {
            if (revisions.isEmpty()) throw failure;
            throw new Stopped(guarded.written(), changes(), revisions.getFirst() - 1, failure);
        }
    }

    /** The revisions that {@link #write} has made, in order. */
    public List<Long> revisions() {
        return List.copyOf(revisions);
    }

    @Override
    public void close() throws IOException {
        try (differences) {
            writes.close();
        }
    }
}
