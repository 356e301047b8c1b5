package io.binnacle.member.repair;

import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.member.apply.Alarms;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.autopilot.Pilot;
import io.binnacle.member.consensus.LocalMember;
import io.binnacle.member.guard.GuardFile;
import io.binnacle.member.repair.RepairRules.Seen;
import io.binnacle.member.repair.RepairRules.Step;
import org.jspecify.annotations.Nullable;

/** Carries out what {@link RepairRules} decides. Confined to the core thread. */
final class RepairPilot implements Pilot<Seen, Step> {

    private final LocalMember member;
    private final GuardFile file;
    private final HashAudit audit;
    private final Fetches fetches;
    private final boolean checksAlarm;

    RepairPilot(LocalMember member, GuardFile file, HashAudit audit, Fetches fetches, boolean checksAlarm) {
        this.member = member;
        this.file = file;
        this.audit = audit;
        this.fetches = fetches;
        this.checksAlarm = checksAlarm;
    }

    @Override
    public Seen observe() {
        return new Seen(
                file.damage(),
                member.soundness().standsIn(),
                audit.finding(),
                audit.outvoted(),
                audit.isRepairable(),
                audit.isBlamed(),
                checksAlarm,
                fetches.state());
    }

    @Override
    public @Nullable Step decide(Seen seen) {
        return RepairRules.decide(seen);
    }

    @Override
    public void act(Step step) {
        switch (step.action()) {
            case FENCE -> verdict(step.reason());
            case FETCH_DATABASE -> fetches.begin();
            case REPLACE_DATABASE -> fetches.reopen();
            case DISARM_CORRUPT -> disarm();
            case UNFENCE -> verdict("");
            default -> throw new IllegalArgumentException(step.action() + " is no part of a repair");
        }
    }

    private void verdict(String reason) {
        member.soundness().fence(!reason.isEmpty());
        file.damage(reason);
    }

    private void disarm() {
        Bytes request = Alarms.request(AlarmAction.DEACTIVATE, AlarmType.CORRUPT, member.id());
        member.proposals().propose(Kind.ALARM, request, Identity.NONE, outcome -> {});
    }
}
