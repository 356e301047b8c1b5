package io.binnacle.member.safety.guard;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.Json;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.cluster.OtherMembers;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.replication.transport.http.PeerAnswer.Answered;
import io.binnacle.member.state.commands.Member;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * What the guard asks on other members' peer ports. Each callback runs once, on the core thread, and gets null if no
 * usable answer came.
 */
record PeerQueries(LocalMember member, PeerCalls calls, Duty duty) {

    /** Long enough for a first handshake on a busy machine, whatever the election timeout. */
    private static final long TIMEOUT_NANOS = 5_000_000_000L;

    private interface Reading<T> {
        @Nullable
        T of(Answered answer) throws IOException;
    }

    void report(long peer, List<String> urls, Consumer<@Nullable PeerReport> then) {
        Reading<PeerReport> reading = answer -> {
            if (answer.status() == 404) return PeerReport.NONE;
            if (!isFrom(member.clusterId(), answer)) return null;
            Json json = Json.parse(answer.body());
            if (!json.get("member").text().equals(Member.hex(peer))) return null;
            return PeerReport.of(json);
        };
        ask(urls, ProgressRoute.PATH, reading, then);
    }

    /** Lists the members of a cluster, as one of them sees it. */
    void members(long clusterId, List<String> urls, Consumer<@Nullable List<Member>> then) {
        ask(urls, "/members", answer -> isFrom(clusterId, answer) ? OtherMembers.members(answer.body()) : null, then);
    }

    /** Has a peer confirm its leader with a quorum. etcd answers this path only after a linearizable read, too. */
    void hasQuorum(List<String> urls, Consumer<@Nullable Boolean> then) {
        ask(urls, "/downgrade/enabled", answer -> isFrom(member.clusterId(), answer), then);
    }

    private static boolean isFrom(long clusterId, Answered answer) {
        return answer.status() == 200
                && Member.hex(clusterId).equals(answer.headers().get("x-etcd-cluster-id"));
    }

    private <T> void ask(List<String> urls, String path, Reading<T> reading, Consumer<@Nullable T> then) {
        Consumer<PeerAnswer> answered = duty.onCore(answer -> then.accept(read(answer, reading)));
        calls.call(urls, "GET", path, PeerHttp.ANY_LIST, Bytes.EMPTY, TIMEOUT_NANOS, answered);
    }

    private static <T> @Nullable T read(PeerAnswer answer, Reading<T> reading) {
        try {
            return answer instanceof Answered answered ? reading.of(answered) : null;
        } catch (IOException malformed) {
            return null; // not a member's answer; the question is asked again
        }
    }
}
