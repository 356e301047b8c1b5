package io.binnacle.member.serving.service;

import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.Call;

/**
 * Ends a stream that requires a leader ({@code hasleader}) once the member has missed one for three election timeouts.
 * A shorter wait would drop all streams on every election. Runs on the call's event loop.
 */
final class LeaderGuard {

    private static final int LEADERLESS_CHECKS_MAX = 3;

    private final Services services;
    private final Call call;
    private final Runnable release;
    private int leaderless;

    private LeaderGuard(Services services, Call call, Runnable release) {
        this.services = services;
        this.call = call;
        this.release = release;
    }

    /**
     * Guards an admitted stream if its client requires a leader. {@code release} runs before the guard ends the call.
     */
    static void watch(Services services, Call call, Runnable release) {
        if (requiresLeader(call)) new LeaderGuard(services, call, release).schedule();
    }

    static boolean requiresLeader(Call call) {
        return "true".equals(call.headers().get("hasleader"));
    }

    private void schedule() {
        call.loop().schedule(this::check, services.member().setup().timing().electionNanos());
    }

    private void check() {
        if (call.ended()) return;
        leaderless = services.member().raft().missesLeader() ? leaderless + 1 : 0;
        if (leaderless < LEADERLESS_CHECKS_MAX) {
            schedule();
            return;
        }
        release.run();
        Services.refuse(call, Refusal.NO_LEADER);
    }
}
