package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.api.etcdserverpb.AlarmRequest.AlarmAction;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.safety.autopilot.repair.RepairRules.Observation;
import io.binnacle.member.safety.autopilot.repair.RepairRules.Step;
import io.binnacle.member.safety.guard.GuardFile;
import io.binnacle.member.state.commands.Alarms;
import io.binnacle.member.state.commands.Identity;

/** Carries out what {@link RepairRules} decides. */
final class RepairPilot extends Duty {

    private final GuardFile file;
    private final HashAudit audit;
    private final Fetches fetches;
    private final boolean checksAlarm;

    RepairPilot(LocalMember member, GuardFile file, HashAudit audit, Fetches fetches, boolean checksAlarm) {
        super("repair", member, member.setup().timing().electionNanos() / 4);
        this.file = file;
        this.audit = audit;
        this.fetches = fetches;
        this.checksAlarm = checksAlarm;
    }

    @Override
    protected void round() {
        Step step = RepairRules.decide(observe());
        if (step != null && member.autopilot().take(step.action(), step.reason())) act(step);
    }

    @Override
    public void onClose() {
        fetches.close();
    }

    private Observation observe() {
        return new Observation(
                file.damage(),
                member.health().standsIn(),
                audit.verdict(),
                audit.outvoted(),
                audit.isRepairable(),
                audit.isBlamed(),
                checksAlarm,
                fetches.state());
    }

    private void act(Step step) {
        switch (step.action()) {
            case FENCE -> setFence(step.reason());
            case FETCH_DATABASE -> fetches.begin(this);
            case REPLACE_DATABASE -> fetches.reopen();
            case DISARM_CORRUPT -> disarm();
            case UNFENCE -> setFence("");
            default -> throw new IllegalArgumentException(step.action() + " is no part of a repair");
        }
    }

    private void setFence(String reason) {
        member.health().fence(!reason.isEmpty());
        file.damage(reason);
    }

    private void disarm() {
        Bytes request = Alarms.request(AlarmAction.DEACTIVATE, AlarmType.CORRUPT, member.id());
        member.proposals().propose(Kind.ALARM, request, Identity.NONE, outcome -> {});
    }
}
