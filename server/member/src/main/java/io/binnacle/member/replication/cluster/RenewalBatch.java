package io.binnacle.member.replication.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Leases;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Loop;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One request in which a follower has many leases renewed; docs/formats/renewals.md has its bytes. Confined to the
 * request's event loop.
 *
 * <ol>
 *   <li>The leader renews every lease that it knows, and asks a quorum once for all of them, unless the follower
 *       as its {@link Forwarder} is enough.
 *   <li>It catches up before it judges any other, and clears a checkpoint before it calls a lease renewed.
 *   <li>It responds once that is done, or half an election timeout after the first step. The follower asks again for
 *       each lease that has no result by then, and for an expired one, whose revocation the others must not wait for.
 * </ol>
 */
final class RenewalBatch {

    static final String PATH = "/binnacle/renewals";
    static final int LEASES_MAX = 1024;
    static final Metadata BINARY = Metadata.of("Content-Type", "application/octet-stream");

    private static final int RESULT_BYTES = 2 * Long.BYTES;
    private static final long MISSING = 0;
    private static final long ASK_AGAIN = -1;

    private final LocalMember member;
    private final HttpExchange exchange;
    private final long[] ids;
    /** For each lease its new TTL in seconds, {@link #MISSING} or {@link #ASK_AGAIN}. */
    private final long[] results;

    private int unsettled;
    private Loop.@Nullable Timer patience;

    RenewalBatch(LocalMember member, HttpExchange exchange, long[] ids) {
        this.member = member;
        this.exchange = exchange;
        this.ids = ids;
        this.results = new long[ids.length];
        this.unsettled = ids.length;
        Arrays.fill(results, ASK_AGAIN);
    }

    static Bytes request(long[] ids) {
        ByteBuffer body = ByteBuffer.allocate(ids.length * Long.BYTES);
        body.asLongBuffer().put(ids);
        return Bytes.of(body.array());
    }

    /** The leases that a request names; null if it is malformed. */
    static long @Nullable [] idsOf(Bytes request) {
        if (request.isEmpty() || request.length() % Long.BYTES != 0) return null;
        long[] ids = new long[request.length() / Long.BYTES];
        request.asByteBuffer().asLongBuffer().get(ids);
        return ids;
    }

    /**
     * The outcome for each of these leases.
     *
     * @throws IOException if the response is not about exactly these leases
     */
    static List<Reply<Long>> repliesOf(long[] ids, Bytes response) throws IOException {
        if (response.length() != ids.length * RESULT_BYTES) throw new IOException("wrong number of leases");
        ByteBuffer results = response.asByteBuffer();
        List<Reply<Long>> replies = new ArrayList<>(ids.length);
        for (long id : ids) {
            if (results.getLong() != id) throw new IOException("a different lease");
            long result = results.getLong();
            if (result == MISSING) {
                replies.add(new Reply.Refused<>(Refusal.LEASE_NOT_FOUND));
            } else {
                replies.add(result > 0 ? new Reply.Got<>(result) : new Reply.Unreachable<>("no result yet"));
            }
        }
        return replies;
    }

    /** Renews the leases and responds. */
    void serve() {
        List<Integer> known = new ArrayList<>();
        List<Integer> unknown = new ArrayList<>();
        for (int at = 0; at < ids.length; at++) {
            (LeaderLeases.isKnown(member, ids[at]) ? known : unknown).add(at);
        }
        renew(known);
        if (!unknown.isEmpty()) {
            Runnable refused = () -> unknown.forEach(at -> settle(at, ASK_AGAIN));
            LeaderLeases.whenConfirmed(member, exchange.loop(), () -> renew(unknown), refused);
        }
    }

    private void renew(List<Integer> places) {
        if (exchange.ended() || places.isEmpty()) return;
        List<Long> leases = places.stream().map(at -> ids[at]).toList();
        LeaderLeases.renewHere(member, exchange.loop(), Forwarder.in(exchange.headers()), leases, renewals -> {
            for (int next = 0; next < places.size(); next++) renewed(places.get(next), renewals.get(next));
            if (patience != null || exchange.ended()) return;
            patience = exchange.loop()
                    .schedule(this::respond, member.setup().timing().electionNanos() / 2);
        });
    }

    private void renewed(int at, Leases.Renewal renewal) {
        switch (renewal) {
            case Leases.Renewal.Renewed(long ttl) -> settle(at, ttl);
            case Leases.Renewal.Unknown() -> settle(at, MISSING);
            case Leases.Renewal.Checkpointed() ->
                LeaderLeases.forgetCheckpoint(
                        member, exchange.loop(), ids[at], () -> renew(List.of(at)), unused -> settle(at, ASK_AGAIN));
            case Leases.Renewal.Expired unused -> settle(at, ASK_AGAIN);
            case Leases.Renewal.NotPrimary() -> settle(at, ASK_AGAIN);
        }
    }

    private void settle(int at, long result) {
        results[at] = result;
        if (--unsettled == 0) respond();
    }

    private void respond() {
        if (patience != null) patience.cancel();
        if (exchange.ended()) return;
        ByteBuffer body = ByteBuffer.allocate(ids.length * RESULT_BYTES);
        for (int at = 0; at < ids.length; at++) body.putLong(ids[at]).putLong(results[at]);
        exchange.respond(200, BINARY, Bytes.of(body.array()));
    }
}
