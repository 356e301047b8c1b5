package io.binnacle.member.safety.hashes;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.io.Offload;
import io.binnacle.io.Turns;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.health.Health;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.HashSlice;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code /members/hashkv}: the hash of this member's keys at a revision. */
public final class HashHttp {

    /** Where etcd and Binnacle answer. */
    public static final String PATH = "/members/hashkv";

    /** Where Binnacle answers an audit of one {@link HashSlice}, which begins at the request's {@code from}. */
    static final String SLICE_PATH = "/binnacle/hash-slice";

    /**
     * In a request, asks the member to catch up with the cluster and then read its keys; etcd ignores it. In the
     * response, it is {@link #OWN} unless the member's database is second-hand.
     */
    public static final String AUDIT = "X-Binnacle-Audit";

    /** See {@link #AUDIT}. */
    public static final String OWN = "own";

    /** In an audit, the index of an entry. In the response, the hash of users, roles, leases and members after it. */
    static final String RECORDS = "X-Binnacle-Records";

    /** Names the member that sends a request or a response. */
    public static final String MEMBER = "X-Binnacle-Member";

    private static final Logger LOG = LoggerFactory.getLogger(HashHttp.class);
    /** Only a bound: a real request holds one or two numbers. */
    private static final int BODY_BYTES_MAX = 64 * 1024;
    /** Members that start together query each other concurrently. */
    private static final int AT_ONCE_MAX = 2;

    /** Only a bound, far above the few requests that each peer's checks have open. */
    private static final int WAITING_MAX = 64;

    private final LocalMember member;
    private final long clusterId;
    private final Offload offload;
    private final Turns turns = new Turns(AT_ONCE_MAX, WAITING_MAX);

    /** {@code offload} runs the scans. */
    public HashHttp(LocalMember member, Offload offload) {
        this.member = member;
        this.clusterId = member.clusterId();
        this.offload = offload;
    }

    public void addTo(HttpRoutes.Builder routes) {
        routes.exact(PATH, PeerHttp.allow("GET", exchange -> hash(exchange, false)));
        if (member.autopilot().allows(Action.FENCE)) {
            routes.exact(SLICE_PATH, PeerHttp.allow("GET", exchange -> hash(exchange, true)));
        }
    }

    private void hash(HttpExchange exchange, boolean slice) {
        if (member.isStandby()) { // a leader that found a difference would stop the cluster
            PeerHttp.error(exchange, 503, "a standby takes no part in hash checks");
            return;
        }
        String cluster = exchange.headers().get("x-etcd-cluster-id");
        if (cluster != null && !cluster.isEmpty() && !cluster.equals(Member.hex(clusterId))) {
            PeerHttp.error(exchange, 412, "cluster ID mismatch");
            return;
        }
        exchange.readAll(
                BODY_BYTES_MAX,
                body -> hash(exchange, body, slice),
                () -> PeerHttp.error(exchange, 400, "error reading body"));
    }

    private void hash(HttpExchange exchange, Bytes body, boolean slice) {
        Long revision = numberOf(body, "revision");
        Long from = slice ? numberOf(body, "from") : (Long) 0L;
        if (revision == null || from == null) {
            PeerHttp.error(exchange, 400, "error unmarshalling request");
            return;
        }
        Health health = member.health();
        boolean audit =
                member.autopilot().allows(Action.FENCE) && exchange.headers().get(AUDIT) != null;
        // To etcd's checks, a difference is a reason to stop the whole cluster. This one is being repaired already.
        if (audit ? !health.unreadable().isEmpty() : health.state().isDamaged()) {
            PeerHttp.error(exchange, 503, Refusal.DAMAGED.text());
        } else if (slice) {
            audit(exchange, revision, wanted -> {
                HashSlice hashed = member.database().hashSlice(revision, from);
                return hashed == null ? null : hashed.hash();
            });
        } else if (audit) {
            audit(exchange, revision, wanted -> member.database().rehash(revision, wanted));
        } else {
            scan(exchange, revision, wanted -> member.database().hash(revision, wanted));
        }
    }

    private void audit(HttpExchange exchange, long revision, Function<BooleanSupplier, @Nullable HashAnswer> hashing) {
        Runnable caughtUp = () -> {
            addRecords(exchange); // now, since the member may have forgotten that entry after a long scan
            scan(exchange, revision, wanted -> {
                boolean before = member.database().origin().isSecondHand();
                HashAnswer answer = hashing.apply(wanted);
                String origin = before || member.database().origin().isSecondHand() ? "second-hand" : OWN;
                exchange.loop()
                        .execute(() ->
                                exchange.addToAnswer(Metadata.of(AUDIT, origin, MEMBER, Member.hex(member.id()))));
                return answer;
            });
        };
        member.raft()
                .readBarrier(
                        () -> exchange.loop().execute(caughtUp),
                        why -> exchange.loop().execute(() -> PeerHttp.error(exchange, 503, why.text())));
    }

    private void addRecords(HttpExchange exchange) {
        Long index = records(exchange.headers());
        if (index == null) return;
        member.published()
                .recordsHash(index)
                .ifPresent(hash -> exchange.addToAnswer(Metadata.of(RECORDS, Integer.toUnsignedString(hash))));
    }

    /** The number in {@link #RECORDS}; null if there is none. */
    static @Nullable Long records(Metadata headers) {
        String text = headers.get(RECORDS);
        return text != null && text.matches("\\d{1,18}") ? Long.valueOf(text) : null;
    }

    private void scan(HttpExchange exchange, long revision, Function<BooleanSupplier, @Nullable HashAnswer> hashing) {
        AtomicBoolean left = new AtomicBoolean(exchange.ended());
        exchange.onClosed(() -> left.set(true));
        boolean taken = turns.take(end -> offload.run(exchange.loop().elsewhere(() -> {
            try {
                HashAnswer answer = left.get() ? null : hashing.apply(() -> !left.get());
                if (!left.get()) exchange.loop().execute(() -> answer(exchange, revision, answer));
            } finally {
                end.run();
            }
        })));
        if (!taken) PeerHttp.error(exchange, 503, "too many requests");
    }

    /** A field of the request; 0 if unspecified, null if the body is invalid. */
    private static @Nullable Long numberOf(Bytes body, String name) {
        try {
            Json question = Json.parse(body);
            return switch (question.kind()) {
                case NULL -> 0L;
                case OBJECT -> {
                    Json number = question.get(name);
                    yield number.kind() == Json.Kind.ABSENT || number.kind() == Json.Kind.NULL
                            ? (Long) 0L
                            : number.whole();
                }
                default -> null;
            };
        } catch (BadJson failed) {
            return null;
        }
    }

    private void answer(HttpExchange exchange, long asked, @Nullable HashAnswer answer) {
        switch (answer) {
            case null -> PeerHttp.error(exchange, 503, "a compaction is under way");
            case HashAnswer.Refused(KvRefusal why) -> {
                String text = why == KvRefusal.COMPACTED
                        ? "mvcc: required revision has been compacted"
                        : "mvcc: required revision is a future revision";
                LOG.atWarn()
                        .addKeyValue("requested-revision", asked)
                        .addKeyValue("error", text)
                        .log("failed to get hashKV");
                PeerHttp.error(exchange, 400, text);
            }
            case HashAnswer.Hash(int hash, long revision, long compacted, long current) ->
                exchange.respond(
                        200,
                        Metadata.of("Content-Type", "application/json", "X-Etcd-Cluster-Id", Member.hex(clusterId)),
                        json(hash, revision, compacted, current));
        }
    }

    /** Zero-valued fields are omitted. */
    private static Bytes json(int hash, long revision, long compacted, long current) {
        JsonObject json = new JsonObject().put("header", new JsonObject().put("revision", current));
        if (hash != 0) json.put("hash", Integer.toUnsignedLong(hash));
        if (compacted != 0) json.put("compact_revision", compacted);
        if (revision != 0) json.put("hash_revision", revision);
        return json.toBytes();
    }
}
