package io.binnacle.member.safety.autopilot.space;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.Compaction;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.status.Space;
import io.binnacle.backend.Backend;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Bytes;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.consensus.Leadership;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.autopilot.space.SpaceRules.Observation;
import io.binnacle.member.safety.autopilot.space.SpaceRules.Step;
import io.binnacle.member.safety.autopilot.space.Surveys.Survey;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Alarms;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.mvcc.MvccView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Observes a member's space for {@link SpaceRules}, and carries out what they decide. */
public final class SpacePilot extends Duty {

    private static final Logger LOG = LoggerFactory.getLogger(SpacePilot.class);
    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int REPORTED_MAX = 20;

    private final SpaceGuard guard;
    private final Watermarks marks;
    private final Surveys surveys;
    private final UsageTrend trend = new UsageTrend();
    private final HeldFor wasteful = new HeldFor();
    private final HeldFor eased = new HeldFor();
    private final HeldFor raised = new HeldFor();
    private final HeldFor roomy = new HeldFor();

    /**
     * The survey that growth is measured from: the first, the last one below the low watermark, or the one at which the
     * refused prefixes last changed.
     */
    private Survey base = Survey.NONE;
    /** Whether this round has a new survey. */
    private boolean fresh;

    private boolean memoryFull;

    /** What the last defragmentation left free. Written by the committer. */
    private volatile long leftBytes;

    /** Measures for how long a condition has held without a break. */
    private static final class HeldFor {
        private boolean held;
        private long sinceNanos;

        long nanos(boolean holds, long nowNanos) {
            if (!held || !holds) sinceNanos = nowNanos;
            held = holds;
            return nowNanos - sinceNanos;
        }

        void end() {
            held = false;
        }
    }

    /** Counts and reports in every mode. */
    public SpacePilot(LocalMember member, SpaceGuard guard, Offload offload) {
        super("space", member, PERIOD_NANOS);
        this.guard = guard;
        this.marks = guard.marks();
        this.surveys = new Surveys(member, guard, offload);
        guard.judged(0);
    }

    @Override
    protected void turn() {
        if (!fresh && surveys.isUrgent()) repeatIn(0);
    }

    @Override
    protected void round() {
        if (!fresh && surveys.isDue()) surveys.begin(onCore(this::surveyed));
        Step step = SpaceRules.decide(observe());
        if (step != null && member.autopilot().take(step.action(), step.reason())) act(step);
        if (fresh) guard.judged(surveys.last().wantedBytes());
        fresh = false;
        report();
        logMemory(MemoryUse.of(member.published()));
    }

    /** Logs when the memory becomes full, and when it has room again. */
    private void logMemory(MemoryUse use) {
        if (use.isFull() == memoryFull) return;
        memoryFull = use.isFull();
        (memoryFull ? LOG.atWarn().addKeyValue("remedy", use.advice()) : LOG.atInfo())
                .addKeyValue("index-bytes", use.indexBytes())
                .addKeyValue("lease-bytes", use.leaseBytes())
                .addKeyValue("admin-bytes", use.adminBytes())
                .addKeyValue("max-bytes", use.maxBytes())
                .log(memoryFull ? "memory is full; refusing puts and leases" : "memory has room again");
    }

    private void surveyed(Survey result) {
        surveys.ended(result);
        fresh = true;
        repeatIn(0);
    }

    private Observation observe() {
        long now = member.clock().nanoTime();
        Survey survey = surveys.last();
        boolean belowLow = guard.refused().isEmpty() && survey.wantedBytes() < marks.low();
        if (fresh && (belowLow || base.revision() < 0)) base = survey;
        boolean compacting =
                member.database().store().scanDue() || member.database().store().maintenanceDue();
        MvccView view = member.published().kv();
        boolean counted = !compacting && survey.history().isSince(view.compactRevision());
        var contents = new SpaceRules.Contents(
                survey.sizes(),
                base.sizes(),
                survey.usedBytes() - base.usedBytes(),
                counted ? survey.history() : HistorySizes.NONE,
                KeyLayout.hasCompactor(view.index()),
                surveys.isIndexFull());
        Set<Action> possible = EnumSet.allOf(Action.class);
        boolean able = member.health().isReady() && !member.health().state().isDamaged();
        possible.removeIf(action -> !able || !member.autopilot().mayTake(action));
        long patience = member.autopilot().settings().patienceNanos();
        return new Observation(marks, possible, file(now, compacting), contents, alarm(now), guard.refused(), patience);
    }

    private SpaceRules.File file(long now, boolean compacting) {
        Backend backend = member.database().backend();
        long size = backend.sizeBytes();
        long used = backend.usedBytes();
        trend.add(now, used);
        return new SpaceRules.File(
                size,
                used,
                fresh ? surveys.last().wantedBytes() : used,
                wasteful.nanos(SpaceRules.isWasteful(marks, size, used) && !backend.defragmenting(), now),
                leftBytes,
                compacting || backend.openCheckpoints() > 0 || member.health().isDiskStalled(),
                eased.nanos(used < SpaceRules.easedBelow(marks, guard.refused()), now));
    }

    /** A member clears the alarm that it has raised, and the leader those of removed members. */
    private SpaceRules.Alarm alarm(long now) {
        Leadership leadership = member.raft().leadership();
        OptionalLong clearable = OptionalLong.empty();
        for (AlarmMember alarm : member.published().alarms().raised()) {
            long of = alarm.getMemberID();
            boolean own = of == member.id() && member.database().hasLackedSpace();
            boolean orphan = leadership.local() && member.membership().removed().contains(of);
            if (alarm.getAlarm() == AlarmType.NOSPACE && (own || orphan)) clearable = OptionalLong.of(of);
        }
        boolean room = member.database().quota().admits(SpaceRules.roomBytes(marks, guard.refused()));
        return new SpaceRules.Alarm(
                leadership.local(),
                raised.nanos(member.published().alarms().noSpace(), now),
                clearable,
                roomy.nanos(clearable.isPresent() && leadership.leader() != 0 && room, now));
    }

    private void act(Step step) {
        switch (step) {
            case SpaceRules.Refuse refuse -> {
                List<Bytes> all = new ArrayList<>(guard.refused());
                all.add(refuse.prefix());
                refuse(all);
            }
            case SpaceRules.Admit admit -> refuse(List.of());
            case SpaceRules.Compact compact ->
                submit(Kind.COMPACTION, new Compaction(compact.revision(), false).encoded());
            case SpaceRules.Disarm disarm -> disarm(disarm.member());
            case SpaceRules.Defragment defragment -> defragment();
        }
    }

    private void refuse(List<Bytes> prefixes) {
        guard.refuse(prefixes);
        base = surveys.last();
        eased.end();
    }

    private void defragment() {
        wasteful.end();
        Backend backend = member.database().backend();
        DefragmentJob job = member.database().defragment();
        job.onSettled(
                () -> leftBytes = job.state() == DefragmentJob.State.DONE ? job.bytesAfter() - backend.usedBytes() : 0);
    }

    private void disarm(long of) {
        roomy.end();
        submit(Kind.ALARM, Alarms.request(AlarmAction.DEACTIVATE, AlarmType.NOSPACE, of));
    }

    /** Proposes without waiting. If the proposal is lost, a later round makes the same decision again. */
    private void submit(Kind kind, Bytes request) {
        member.proposals().propose(kind, request, Identity.NONE, outcome -> {});
    }

    private void report() {
        member.autopilot()
                .report(new Space(
                        surveys.last().sizes().all().bytes(), trend.bytesPerHour(), trend.span(), prefixes()));
    }

    private List<Space.Prefix> prefixes() {
        PrefixSizes sizes = surveys.last().sizes();
        Map<Bytes, Space.Prefix> all = new LinkedHashMap<>();
        for (SpaceGuard.Limit limit : guard.limits()) {
            boolean refused = limit.reached || guard.refused().contains(limit.prefix);
            all.put(limit.prefix, shown(sizes.of(limit.prefix), limit.bytesMax, refused));
        }
        for (Bytes prefix : guard.refused()) all.putIfAbsent(prefix, shown(sizes.of(prefix), 0, true));
        sizes.units().stream().limit(REPORTED_MAX).forEach(unit -> all.putIfAbsent(unit.name(), shown(unit, 0, false)));
        return all.values().stream()
                .sorted(Comparator.comparingLong(Space.Prefix::bytes).reversed())
                .toList();
    }

    private static Space.Prefix shown(PrefixSizes.Prefix prefix, long limitBytes, boolean refused) {
        return new Space.Prefix(KeyLayout.name(prefix.name()), prefix.keys(), prefix.bytes(), limitBytes, refused);
    }
}
