package io.binnacle.member.safety.autopilot.space;

import static io.binnacle.base.text.HumanBytes.format;

import io.binnacle.base.Bytes;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Quota;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What to do about space. Pure functions. */
final class SpaceRules {

    /** How long a state must last before it is believed. */
    static final long SETTLED_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long WASTE_BYTES_MIN = 8_000_000;
    private static final int FUTILE_PATIENCES = 12;
    private static final int REFUSED_MAX = 4;

    /**
     * The state of a member in one round.
     *
     * @param possible the actions that the mode and their cooldowns allow
     * @param refused the prefixes that are refused; the empty one stands for all keys
     */
    record Observation(
            Watermarks marks,
            Set<Action> possible,
            File file,
            Contents contents,
            Alarm alarm,
            List<Bytes> refused,
            long patienceNanos) {}

    /**
     * The database file.
     *
     * @param wantedBytes what is in use, or would be with the writes that wait
     * @param wastefulNanos for how long {@link #isWasteful} has held
     * @param leftBytes what the last defragmentation left free; 0 before the first
     * @param busy whether a snapshot pins pages, a compaction runs or the disk has stalled
     * @param easedNanos for how long {@link #easedBelow} has held
     */
    record File(
            long bytes,
            long usedBytes,
            long wantedBytes,
            long wastefulNanos,
            long leftBytes,
            boolean busy,
            long easedNanos) {}

    /**
     * What the store holds.
     *
     * @param base the earlier sizes, from which growth is measured
     * @param grownBytes by how much the bytes in use have grown since
     * @param history none while a compaction runs
     * @param compactedByKubernetes whether its compactor has been here
     * @param indexFull whether the key index nears its share of the heap
     */
    record Contents(
            PrefixSizes now,
            PrefixSizes base,
            long grownBytes,
            HistorySizes history,
            boolean compactedByKubernetes,
            boolean indexFull) {}

    /**
     * The NOSPACE alarms.
     *
     * @param leads whether this member leads
     * @param raisedNanos for how long there has been any
     * @param clearable the member of one that is this member's to clear
     * @param roomyNanos for how long there has been such an alarm, a leader and room
     */
    record Alarm(boolean leads, long raisedNanos, OptionalLong clearable, long roomyNanos) {}

    /** An action to take. Its reason says what was observed, in a few words for the operator. */
    sealed interface Step {
        String reason();

        default Action action() {
            return switch (this) {
                case Refuse unused -> Action.REFUSE_PREFIX;
                case Admit unused -> Action.ADMIT_PREFIX;
                case Compact unused -> Action.COMPACT;
                case Disarm unused -> Action.DISARM;
                case Defragment unused -> Action.DEFRAGMENT;
            };
        }
    }

    record Refuse(Bytes prefix, String reason) implements Step {}

    record Admit(String reason) implements Step {}

    record Compact(long revision, String reason) implements Step {}

    record Disarm(long member, String reason) implements Step {}

    record Defragment(String reason) implements Step {}

    private SpaceRules() {}

    /** The most urgent step that is possible, or null. */
    static @Nullable Step decide(Observation seen) {
        for (Step step : new @Nullable Step[] {
            refuse(seen), compact(seen), compactIndex(seen), disarm(seen), admit(seen), defragment(seen)
        }) {
            if (step != null && seen.possible().contains(step.action())) return step;
        }
        return null;
    }

    /** Chooses a prefix to refuse: the first at the reserve watermark, and further ones only at the critical one. */
    private static @Nullable Step refuse(Observation seen) {
        Watermarks marks = seen.marks();
        Contents contents = seen.contents();
        long wanted = seen.file().wantedBytes();
        if (!marks.hasReserve() || seen.refused().size() >= REFUSED_MAX) return null;
        if (wanted < (seen.refused().isEmpty() ? marks.reserve() : marks.critical())) return null;
        Bytes prefix = runaway(contents, seen.refused());
        if (prefix != null && growth(contents, prefix) >= Math.max(marks.step(), contents.grownBytes() / 4)) {
            long bytes = contents.now().of(prefix).bytes();
            return new Refuse(prefix, KeyLayout.name(prefix) + " has grown to " + format(bytes) + ", and " + use(seen));
        }
        // An alarm would refuse the compactor's key too, and so keep Kubernetes from curing this.
        boolean curable = contents.compactedByKubernetes() && contents.history().bytes() >= marks.quarter();
        if (!curable || wanted < marks.critical() || seen.refused().contains(Bytes.EMPTY)) return null;
        return new Refuse(Bytes.EMPTY, "all but leases must wait for Kubernetes to compact: " + use(seen));
    }

    /** The unit that has grown most, narrowed to a part of it as long as that has three quarters of the growth. */
    private static @Nullable Bytes runaway(Contents contents, List<Bytes> refused) {
        Bytes found = contents.now().units().stream()
                .map(PrefixSizes.Prefix::name)
                .filter(name -> !refused.contains(name))
                .max(Comparator.comparingLong(name -> growth(contents, name)))
                .orElse(null);
        if (found == null) return null;
        long most = growth(contents, found) / 4 * 3;
        for (PrefixSizes.Prefix each : contents.now().prefixes()) {
            boolean within =
                    each.name().length() > found.length() && each.name().startsWith(found);
            if (within && growth(contents, each.name()) >= most && !refused.contains(each.name())) found = each.name();
        }
        return found;
    }

    private static long growth(Contents contents, Bytes prefix) {
        return contents.now().of(prefix).bytes() - contents.base().of(prefix).bytes();
    }

    /** Keeps the newer half of the history if that leaves enough room, so that most watchers notice nothing. */
    private static @Nullable Step compact(Observation seen) {
        Watermarks marks = seen.marks();
        HistorySizes history = seen.contents().history();
        long wanted = seen.file().wantedBytes();
        boolean full = (marks.hasReserve() && wanted >= marks.reserve())
                || (seen.alarm().raisedNanos() >= SETTLED_NANOS && wanted >= marks.low());
        if (!full || !seen.alarm().leads() || history.bytes() < marks.tenth()) return null;
        long revision = history.revisionToFree(Math.max(history.bytes() / 2, wanted - marks.low()));
        return new Compact(
                revision, use(seen) + ", " + format(history.bytes()) + " by history; up to revision " + revision);
    }

    /** With small values, history fills the heap before the quota. A little of it is not worth losing. */
    private static @Nullable Step compactIndex(Observation seen) {
        Contents contents = seen.contents();
        HistorySizes history = contents.history();
        if (!contents.indexFull()
                || !seen.alarm().leads()
                || history.records() <= contents.now().all().keys() / 10) return null;
        long revision = history.revisionToFree(history.bytes() / 2);
        return new Compact(revision, history.records() + " old values fill the key index; up to revision " + revision);
    }

    /** The room that a member needs before it clears an alarm: less if what filled it is refused. */
    static long roomBytes(Watermarks marks, List<Bytes> refused) {
        return refused.isEmpty() ? Quota.roomBytes(marks.quotaBytes()) : marks.step();
    }

    private static @Nullable Step disarm(Observation seen) {
        if (seen.alarm().roomyNanos() < SETTLED_NANOS) return null;
        long member = seen.alarm().clearable().orElseThrow();
        return new Disarm(member, "NOSPACE of " + Member.hex(member) + " is over: " + use(seen));
    }

    /** The use below which refusals are lifted. A refusal of all keys hurts most, so it ends at a higher level. */
    static long easedBelow(Watermarks marks, List<Bytes> refused) {
        return refused.contains(Bytes.EMPTY) ? marks.reserve() : marks.resume();
    }

    private static @Nullable Step admit(Observation seen) {
        return seen.refused().isEmpty() || seen.file().easedNanos() < SETTLED_NANOS ? null : new Admit(use(seen));
    }

    static boolean isWasteful(Watermarks marks, long fileBytes, long usedBytes) {
        long waste = fileBytes - usedBytes;
        return isTooLong(marks, fileBytes, usedBytes) || (waste >= usedBytes && waste >= wasteMin(marks));
    }

    private static long wasteMin(Watermarks marks) {
        return Math.min(WASTE_BYTES_MIN, marks.quarter());
    }

    /** A file that is a quarter longer than the quota takes no more writes. */
    private static boolean isTooLong(Watermarks marks, long fileBytes, long usedBytes) {
        return fileBytes > marks.whole() && fileBytes - usedBytes >= marks.quarter();
    }

    /**
     * New writes usually refill the pages that a compaction frees, so they must stay free for {@code patienceNanos}.
     */
    private static @Nullable Step defragment(Observation seen) {
        File file = seen.file();
        boolean urgent = isTooLong(seen.marks(), file.bytes(), file.usedBytes());
        long waitNanos = urgent ? Math.min(SETTLED_NANOS, seen.patienceNanos()) : seen.patienceNanos();
        // A defragmentation cannot fill gaps that are shorter than the values. If the waste is little more than the
        // last one left behind, another would gain nothing.
        boolean futile = file.bytes() - file.usedBytes() - file.leftBytes() < wasteMin(seen.marks()) / 2;
        if (file.busy() || file.wastefulNanos() < waitNanos) return null;
        if (futile && file.wastefulNanos() / FUTILE_PATIENCES < seen.patienceNanos()) return null;
        return new Defragment(format(file.usedBytes()) + " of a file of " + format(file.bytes()) + " are in use");
    }

    private static String use(Observation seen) {
        String used = format(seen.file().usedBytes());
        long quota = seen.marks().quotaBytes();
        return used + (quota < 0 ? "" : " of " + format(quota)) + " are in use";
    }
}
