package io.binnacle.member.serving.service;

import io.binnacle.api.etcdserverpb.DowngradeRequest;
import io.binnacle.api.etcdserverpb.DowngradeResponse;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.membershippb.DowngradeInfoSetRequest;
import io.binnacle.member.state.commands.Completion;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.Membership;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.rpc.Call;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Maintenance.Downgrade: validate, enable, cancel. */
final class DowngradeCalls {

    private final Services services;

    DowngradeCalls(Services services) {
        this.services = services;
    }

    void handle(Call call, DowngradeRequest request) {
        if (!services.administers(call)) return;
        switch (request.getAction()) {
            case VALIDATE, ENABLE -> validate(call, request);
            case CANCEL -> services.afterBarrier(call, () -> cancel(call));
            case UNRECOGNIZED -> Services.refuse(call, Refusal.UNKNOWN_METHOD);
        }
    }

    private void validate(Call call, DowngradeRequest request) {
        SemVer target = SemVer.parse(request.getVersion());
        if (target == null) {
            Services.refuse(call, Refusal.WRONG_DOWNGRADE_VERSION_FORMAT);
            return;
        }
        if (services.member().membership().clusterVersion() == null) {
            Services.refuse(call, Refusal.CLUSTER_VERSION_UNAVAILABLE);
            return;
        }
        services.afterBarrier(call, () -> {
            if (Services.refused(call, judge(services.member().membership(), target))) return;
            if (request.getAction() == DowngradeRequest.DowngradeAction.ENABLE) {
                enable(call, target);
            } else {
                answer(call);
            }
        });
    }

    private static @Nullable Refusal judge(Membership.State cluster, SemVer target) {
        SemVer current = cluster.clusterVersion();
        if (current == null) return Refusal.CLUSTER_VERSION_UNAVAILABLE;
        if (!target.isSameMinor(current.oneMinorBelow())) return Refusal.INVALID_DOWNGRADE_TARGET;
        return cluster.downgrade().enabled() ? Refusal.DOWNGRADE_IN_PROCESS : null;
    }

    private void enable(Call call, SemVer target) {
        var set = DowngradeInfoSetRequest.newBuilder()
                .setEnabled(true)
                .setVer(target.minorOnly().toString());
        propose(call, set, outcome -> {
            switch (outcome) {
                case Outcome.Done unused -> answer(call);
                case Outcome.Refused(Refusal why) -> Services.refuse(call, why);
            }
        });
    }

    /** As in etcd, reports success whatever goes wrong, even if there is nothing to cancel. */
    private void cancel(Call call) {
        if (!services.member().membership().downgrade().enabled()) {
            answer(call);
            return;
        }
        propose(call, DowngradeInfoSetRequest.newBuilder().setEnabled(false), outcome -> answer(call));
    }

    /** Passes the outcome on, on the call's event loop. */
    private void propose(Call call, DowngradeInfoSetRequest.Builder set, Consumer<Outcome> then) {
        Identity who = services.identify(call);
        if (who == null) return;
        Completion onLoop = outcome -> call.loop().execute(() -> then.accept(outcome));
        services.member().proposals().propose(Kind.DOWNGRADE_INFO_SET, Services.encode(set), who, onLoop);
    }

    private void answer(Call call) {
        SemVer version = services.member().membership().clusterVersion();
        String text = version == null ? "" : version.majorMinor();
        services.reply(call, 0, Services.encode(DowngradeResponse.newBuilder().setVersion(text)));
    }
}
