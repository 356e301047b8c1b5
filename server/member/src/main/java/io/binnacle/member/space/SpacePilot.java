package io.binnacle.member.space;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.Compaction;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.backend.Backend;
import io.binnacle.backend.DefragmentJob;
import io.binnacle.base.Bytes;
import io.binnacle.base.status.Space;
import io.binnacle.io.Agent;
import io.binnacle.io.Offload;
import io.binnacle.member.apply.Alarms;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.autopilot.Action;
import io.binnacle.member.autopilot.Pilot;
import io.binnacle.member.autopilot.PilotDuty;
import io.binnacle.member.consensus.Leadership;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.space.SpaceRules.Seen;
import io.binnacle.member.space.SpaceRules.Step;
import io.binnacle.member.space.Surveys.Survey;
import io.binnacle.mvcc.MvccView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Observes a member's space for {@link SpaceRules}, and carries out what they decide. Core thread only. */
public final class SpacePilot implements Pilot<Seen, Step> {

    private static final long PERIOD_NANOS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final int REPORTED_MAX = 20;

    private final LocalMember member;
    private final SpaceGuard guard;
    private final Marks marks;
    private final Surveys surveys;
    private final Trend trend = new Trend();
    private final Spell wasteful = new Spell();
    private final Spell eased = new Spell();
    private final Spell raised = new Spell();
    private final Spell roomy = new Spell();

    /** Growth is measured from here: the first survey, the last calm one, or that of the last change of refusals. */
    private Survey base = Survey.NONE;
    /** Whether this look has a new survey. */
    private boolean fresh;

    /** What the last defragmentation left free. Written by the committer. */
    private volatile long leftBytes;

    /** Measures for how long a condition has held without a break. */
    private static final class Spell {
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

    private SpacePilot(LocalMember member, SpaceGuard guard, Offload offload) {
        this.member = member;
        this.guard = guard;
        this.marks = guard.marks();
        this.surveys = new Surveys(member, guard, offload);
        guard.judged(0);
    }

    /** The core agent. It counts and reports in every mode. */
    public static Agent duty(LocalMember member, SpaceGuard guard, Offload offload) {
        return new PilotDuty<>("space", member.autopilot(), PERIOD_NANOS, new SpacePilot(member, guard, offload));
    }

    @Override
    public boolean isUrgent() {
        return surveys.isUrgent();
    }

    @Override
    public Seen observe() {
        long now = member.clock().nanoTime();
        fresh = surveys.poll(now);
        Survey survey = surveys.last();
        boolean calm = guard.refused().isEmpty() && survey.wantedBytes() < marks.calm();
        if (fresh && (calm || base.revision() < 0)) base = survey;
        boolean compacting = member.store().scanDue() || member.store().maintenanceDue();
        MvccView view = member.published().kv();
        boolean counted = !compacting && survey.history().isSince(view.compactRevision());
        var contents = new SpaceRules.Contents(
                survey.census(),
                base.census(),
                survey.usedBytes() - base.usedBytes(),
                counted ? survey.history() : History.NONE,
                Keys.hasCompactor(view.index()));
        Set<Action> possible = EnumSet.allOf(Action.class);
        boolean able = member.isReady() && !member.soundness().isDamaged();
        possible.removeIf(action -> !able || !member.autopilot().mayTake(action));
        long patience = member.autopilot().settings().patienceNanos();
        return new Seen(marks, possible, file(now, compacting), contents, alarm(now), guard.refused(), patience);
    }

    private SpaceRules.File file(long now, boolean compacting) {
        Backend backend = member.backend();
        long size = backend.sizeBytes();
        long used = backend.usedBytes();
        trend.add(now, used);
        return new SpaceRules.File(
                size,
                used,
                fresh ? surveys.last().wantedBytes() : used,
                wasteful.nanos(SpaceRules.isWasteful(marks, size, used) && !backend.defragmenting(), now),
                leftBytes,
                compacting
                        || backend.openCheckpoints() > 0
                        || member.diskHealth().isStalled(),
                eased.nanos(used < SpaceRules.easedBelow(marks, guard.refused()), now));
    }

    /** A member clears the alarm that it has raised, and the leader those of removed members. */
    private SpaceRules.Alarm alarm(long now) {
        Leadership leadership = member.consensus().leadership();
        long clearable = 0;
        for (AlarmMember alarm : member.alarms().active().raised()) {
            long of = alarm.getMemberID();
            boolean own = of == member.id() && member.hasLackedSpace();
            boolean orphan = leadership.local() && member.membership().removed().contains(of);
            if (alarm.getAlarm() == AlarmType.NOSPACE && (own || orphan)) clearable = of;
        }
        boolean room = member.database().quota().admits(SpaceRules.roomBytes(marks, guard.refused()));
        return new SpaceRules.Alarm(
                leadership.local(),
                raised.nanos(member.alarms().active().noSpace(), now),
                clearable,
                roomy.nanos(clearable != 0 && leadership.leader() != 0 && room, now));
    }

    @Override
    public @Nullable Step decide(Seen seen) {
        return SpaceRules.decide(seen);
    }

    @Override
    public void act(Step step) {
        switch (step) {
            case SpaceRules.Refuse refuse -> {
                List<Bytes> all = new ArrayList<>(guard.refused());
                all.add(refuse.prefix());
                refuse(all);
            }
            case SpaceRules.Admit admit -> refuse(List.of());
            case SpaceRules.Compact compact ->
                propose(Kind.COMPACTION, new Compaction(compact.revision(), false).encoded());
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
        Backend backend = member.backend();
        DefragmentJob job = member.database().defragment();
        job.onSettled(
                () -> leftBytes = job.state() == DefragmentJob.State.DONE ? job.bytesAfter() - backend.usedBytes() : 0);
    }

    private void disarm(long of) {
        roomy.end();
        propose(Kind.ALARM, Alarms.request(AlarmAction.DEACTIVATE, AlarmType.NOSPACE, of));
    }

    /** If it is lost, the same observation leads to it again. */
    private void propose(Kind kind, Bytes request) {
        member.proposals().propose(kind, request, Identity.NONE, outcome -> {});
    }

    @Override
    public void looked() {
        if (fresh) guard.judged(surveys.last().wantedBytes());
        member.autopilot()
                .report(new Space(
                        surveys.last().census().all().bytes(), trend.bytesPerHour(), trend.span(), prefixes()));
    }

    /** Whoever can reach a port may read the report, so with authentication it names only what it must. */
    private List<Space.Prefix> prefixes() {
        Census census = surveys.last().census();
        Map<Bytes, Space.Prefix> all = new LinkedHashMap<>();
        for (SpaceGuard.Limit limit : guard.limits()) {
            boolean refused = limit.reached || guard.refused().contains(limit.prefix);
            all.put(limit.prefix, shown(census.of(limit.prefix), limit.bytesMax, refused));
        }
        for (Bytes prefix : guard.refused()) all.putIfAbsent(prefix, shown(census.of(prefix), 0, true));
        if (!member.published().auth().enabled()) {
            census.units().stream()
                    .limit(REPORTED_MAX)
                    .forEach(unit -> all.putIfAbsent(unit.name(), shown(unit, 0, false)));
        }
        return all.values().stream()
                .sorted(Comparator.comparingLong(Space.Prefix::bytes).reversed())
                .toList();
    }

    private static Space.Prefix shown(Census.Prefix prefix, long limitBytes, boolean refused) {
        return new Space.Prefix(Keys.name(prefix.name()), prefix.keys(), prefix.bytes(), limitBytes, refused);
    }
}
