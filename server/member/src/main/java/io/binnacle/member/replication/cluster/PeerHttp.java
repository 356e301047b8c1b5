package io.binnacle.member.replication.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The peer port's non-Raft endpoints: members, versions, promotion and leases. */
public final class PeerHttp {

    private static final Logger LOG = LoggerFactory.getLogger(PeerHttp.class);
    /** The header that marks the member list of a standby. */
    static final String STANDBY = "x-binnacle-standby";

    private static final String READS_MARK = "x-binnacle-reads-standby";

    /** The headers of a member that asks for a member list, and knows that a standby's may be old. */
    public static final Metadata ANY_LIST = Metadata.of(READS_MARK, "true");

    /** The header of a body in JSON. */
    public static final Metadata JSON = Metadata.of("Content-Type", "application/json");

    private static final Metadata ERROR =
            Metadata.of("Content-Type", "text/plain; charset=utf-8", "X-Content-Type-Options", "nosniff");
    private static final String PROMOTE = "/members/promote/";
    /** A peer's request carries no deadline. This one is only a bound, far above the time that a promotion takes. */
    private static final long PROMOTION_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final LocalMember member;
    private final Reconfiguration changes;

    private final Function<@Nullable String, @Nullable Refusal> permission;

    private final LeaseHttp leases;

    /**
     * Creates the handlers for a member.
     *
     * @param permission checks a token (null for none) for admin permission; returns null if granted
     */
    public PeerHttp(
            LocalMember member, Reconfiguration changes, Function<@Nullable String, @Nullable Refusal> permission) {
        this.member = member;
        this.changes = changes;

        this.permission = permission;

        this.leases = new LeaseHttp(member);
    }

    /** Routes these endpoints and passes all other requests to {@code otherwise}. */
    public HttpHandler routes(HttpHandler otherwise) {
        HttpHandler version = exchange -> exchange.respond(200, JSON, versions(member));
        return HttpRoutes.builder(otherwise)
                .exact("/version", PeerGuard.unlessForeign(member, allow("GET", version)))
                .exact("/members", allow("GET", this::members))
                .prefix(PROMOTE, PeerGuard.unlessForeign(member, allow("POST", this::promote)))
                .exact("/downgrade/enabled", allow("GET", this::downgradeEnabled))
                .exact("/leases", PeerGuard.unlessForeign(member, leases::renew))
                .exact("/leases/internal", PeerGuard.unlessForeign(member, leases::times))
                .exact(RenewalBatch.PATH, PeerGuard.unlessForeign(member, allow("POST", leases::renewAll)))
                .build();
    }

    /** This member's version response, the same on every port. */
    public static Bytes versions(LocalMember member) {
        SemVer cluster = member.membership().clusterVersion();
        return new JsonObject()
                .put("etcdserver", SemVer.SERVER.toString())
                .put("etcdcluster", cluster == null ? "not_decided" : cluster.toString())
                .put("storage", String.valueOf(member.database().storageVersion()))
                .toBytes();
    }

    /** Answers any other method with 405. */
    public static HttpHandler allow(String method, HttpHandler handler) {
        return exchange -> {
            if (exchange.method().equals(method)) {
                handler.handle(exchange);
            } else {
                exchange.respond(405, Metadata.of("Allow", method).and(ERROR), Bytes.utf8("Method Not Allowed\n"));
            }
        };
    }

    /**
     * A member that joins believes the first list that it gets, and a standby's may be of any age. So etcd gets none,
     * and asks the next peer. Our members get it with a mark, as evidence of their past.
     */
    private void members(HttpExchange exchange) {
        Bytes list = list(member.membership().members());
        if (!member.isStandby()) {
            exchange.respond(200, ofCluster(JSON), list);
        } else if (exchange.headers().get(READS_MARK) != null) {
            exchange.respond(200, ofCluster(JSON.and(Metadata.of(STANDBY, "true"))), list);
        } else {
            errorOfCluster(exchange, 503, "a standby's member list may be out of date; ask a voter");
        }
    }

    private static Bytes list(List<Member> members) {
        return Bytes.utf8(JsonObject.array(members.stream().map(Member::json).toList()) + "\n");
    }

    private Metadata ofCluster(Metadata headers) {
        return headers.and(Metadata.of("X-Etcd-Cluster-Id", Member.hex(member.clusterId())));
    }

    /** Sends a plain-text error in the format of Go's HTTP library. */
    public static void error(HttpExchange exchange, int status, String text) {
        exchange.respond(status, ERROR, Bytes.utf8(text + "\n"));
    }

    private void errorOfCluster(HttpExchange exchange, int status, String text) {
        exchange.respond(status, ofCluster(ERROR), Bytes.utf8(text + "\n"));
    }

    private void promote(HttpExchange exchange) {
        String text = exchange.path().substring(PROMOTE.length());
        long id;
        try {
            if (text.startsWith("+")) throw new NumberFormatException("a sign");
            id = Long.parseUnsignedLong(text);
        } catch (NumberFormatException invalid) {
            errorOfCluster(exchange, 404, "member " + text + " not found in cluster");
            return;
        }
        String token = exchange.headers().get("authorization");
        Refusal denied = permission.apply(token);
        if (denied != null) {
            refusePromotion(exchange, id, denied);
            return;
        }
        changes.promote(
                exchange.loop(),
                id,
                token,
                member.clock().nanoTime() + PROMOTION_NANOS,
                result -> exchange.loop().execute(() -> {
                    switch (result) {
                        case Reconfiguration.Result.Changed(List<Member> members) ->
                            exchange.respond(200, ofCluster(JSON), list(members));
                        case Reconfiguration.Result.Refused(Refusal why) -> refusePromotion(exchange, id, why);
                    }
                }));
    }

    private void refusePromotion(HttpExchange exchange, long id, Refusal why) {
        LOG.atWarn()
                .addKeyValue("member-id", Member.hex(id))
                .addKeyValue("error", why.text())
                .log("failed to promote a member");
        String text = promotionText(why);
        switch (why) {
            case MEMBER_NOT_FOUND -> errorOfCluster(exchange, 404, text);
            case MEMBER_NOT_LEARNER, LEARNER_NOT_READY -> errorOfCluster(exchange, 412, text);
            case USER_EMPTY, PERMISSION_DENIED, INVALID_AUTH_TOKEN -> errorOfCluster(exchange, 403, text);
            default ->
                exchange.respond(
                        500,
                        ofCluster(JSON),
                        new JsonObject().put("message", "Internal Server Error").toBytes());
        }
    }

    /** The peer-facing message for a rejected promotion, which can differ from the client-facing one. */
    public static String promotionText(Refusal why) {
        return switch (why) {
            case MEMBER_NOT_FOUND -> "membership: ID not found";
            case MEMBER_NOT_LEARNER -> "membership: can only promote a learner member";
            default -> why.text();
        };
    }

    private void downgradeEnabled(HttpExchange exchange) {
        member.raft()
                .readBarrier(
                        () -> exchange.loop()
                                .execute(() -> exchange.respond(
                                        200,
                                        ofCluster(Metadata.of("Content-Type", "text/plain")),
                                        Bytes.utf8(Boolean.toString(
                                                member.membership().downgrade().enabled())))),
                        why -> exchange.loop()
                                .execute(() -> errorOfCluster(exchange, 500, "failed linearized read: " + why.text())));
    }
}
