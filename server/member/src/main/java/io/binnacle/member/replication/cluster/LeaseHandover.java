package io.binnacle.member.replication.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.member.replication.applyloop.Published;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.commands.Leases.Handover;
import io.binnacle.member.state.commands.Member;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import java.nio.ByteBuffer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the leases' time through a hand-over that etcd would not have made. A new leader gives each lease its full
 * time, so with frequent hand-overs none would expire.
 *
 * <ol>
 *   <li>The old leader stops renewing, and notes what is left of each lease.
 *   <li>It posts that to the leader of the very next term. Any later leader may have missed a renewal.
 *   <li>That leader shortens each lease that it has not renewed. It adds a request timeout, for a renewal that the
 *       hand-over has made fail.
 * </ol>
 *
 * <p>If the times are lost, the leases just last longer. etcd's checkpoints cannot be used for this: unless that
 * feature is on, an etcd leader never clears them, and would renew a lease only to the shortened time.
 */
public final class LeaseHandover extends Duty implements HttpHandler {
    /** Where the times are posted. */
    public static final String PATH = "/binnacle/leases";

    private static final int HEAD_BYTES = 2 * Long.BYTES;
    private static final int PART_BYTES = 16_384 * Handover.PAIR_BYTES;
    private static final int FAILURES_MAX = 30;

    private final PeerCalls calls;
    /** What is still to be sent. */
    private @Nullable Handover unsent;

    private int failures;

    /** Sends through {@code calls}, and tries again at each tick. */
    public LeaseHandover(LocalMember member, PeerCalls calls) {
        super("lease-handover", member, member.setup().timing().tickNanos());
        this.calls = calls;
    }

    @Override
    protected void turn() {
        Handover begun = member.published().leases().takeHandover();
        if (begun == null) return;
        unsent = begun;
        failures = 0;
    }

    @Override
    protected boolean isNeeded() {
        return unsent != null;
    }

    @Override
    protected void round() {
        Handover all = Check.present(unsent);
        Member successor = member.membership().member(member.raft().leadership().leader());
        if (term() > all.term() + 1 || all.times().isEmpty() || failures == FAILURES_MAX) {
            unsent = null;
        } else if (successor != null) {
            send(all, successor);
        }
    }

    private void send(Handover all, Member successor) {
        int length = Math.min(PART_BYTES, all.times().length());
        ByteBuffer body = ByteBuffer.allocate(HEAD_BYTES + length)
                .putLong(all.term())
                .putLong(all.index())
                .put(all.times().slice(0, length).asByteBuffer());
        Consumer<PeerAnswer> answered = await(answer -> {
            if (!(answer instanceof PeerAnswer.Answered response) || response.status() == 503) {
                failures++;
            } else if (all.equals(unsent)) {
                Bytes more = all.times().slice(length, all.times().length());
                unsent = response.status() == 200 ? new Handover(all.term(), all.index(), more) : null;
            }
        });
        Metadata headers = PeerGuard.headers(member.clusterId());
        calls.call(successor.peerUrls(), "POST", PATH, headers, Bytes.of(body.array()), timeoutNanos(), answered);
    }

    private long timeoutNanos() {
        return member.setup().timing().requestTimeoutNanos();
    }

    @Override
    public void handle(HttpExchange exchange) {
        exchange.readAll(
                HEAD_BYTES + PART_BYTES,
                body -> receive(exchange, body),
                () -> PeerHttp.error(exchange, 413, "request body too large"));
    }

    private void receive(HttpExchange exchange, Bytes body) {
        if (body.length() < HEAD_BYTES || body.length() % Handover.PAIR_BYTES != 0) {
            PeerHttp.error(exchange, 400, "the body is no list of leases");
            return;
        }
        ByteBuffer head = body.asByteBuffer();
        Handover previous = new Handover(head.getLong(), head.getLong(), body.slice(HEAD_BYTES, body.length()));
        boolean taken = member.applying().onApply(() -> {
            Published now = member.published();
            boolean succeeds = now.leases().primary() && now.appliedTerm() == previous.term() + 1;
            if (succeeds) now.leases().resume(previous, member.clock().nanoTime() + timeoutNanos());
            exchange.loop().execute(() -> exchange.respond(succeeds ? 200 : 503, Metadata.EMPTY, Bytes.EMPTY));
        });
        if (!taken) PeerHttp.error(exchange, 503, "too many requests");
    }
}
