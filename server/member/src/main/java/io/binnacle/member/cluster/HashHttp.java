package io.binnacle.member.cluster;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.io.Offload;
import io.binnacle.io.Turns;
import io.binnacle.member.apply.Member;
import io.binnacle.member.consensus.MemberDatabase;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.mvcc.KvRefusal;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Metadata;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code /members/hashkv}: the hash of this member's keys at a revision. */
final class HashHttp {

    private static final Logger LOG = LoggerFactory.getLogger(HashHttp.class);
    private static final int BODY_BYTES_MAX = 64 * 1024;
    /** Members that start together query each other concurrently. */
    private static final int AT_ONCE_MAX = 2;

    private static final int WAITING_MAX = 64;

    private final MemberDatabase database;
    private final long clusterId;
    private final Offload offload;
    private final Turns turns = new Turns(AT_ONCE_MAX, WAITING_MAX);

    HashHttp(MemberDatabase database, long clusterId, Offload offload) {
        this.database = database;
        this.clusterId = clusterId;
        this.offload = offload;
    }

    void hash(HttpExchange exchange) {
        String cluster = exchange.headers().get("x-etcd-cluster-id");
        if (cluster != null && !cluster.isEmpty() && !cluster.equals(Member.hex(clusterId))) {
            PeerHttp.error(exchange, 412, "cluster ID mismatch");
            return;
        }
        exchange.readAll(
                BODY_BYTES_MAX,
                body -> hash(exchange, body),
                () -> PeerHttp.error(exchange, 400, "error reading body"));
    }

    private void hash(HttpExchange exchange, Bytes body) {
        Long revision = revisionOf(body);
        if (revision == null) {
            PeerHttp.error(exchange, 400, "error unmarshalling request");
            return;
        }
        AtomicBoolean left = new AtomicBoolean();
        exchange.onClosed(() -> left.set(true));
        boolean taken = turns.take(end -> offload.run(exchange.loop().elsewhere(() -> {
            try {
                HashAnswer answer = left.get() ? null : database.hash(revision, () -> !left.get());
                if (answer != null) exchange.loop().execute(() -> answer(exchange, revision, answer));
            } finally {
                end.run();
            }
        })));
        if (!taken) PeerHttp.error(exchange, 503, "too many requests");
    }

    /** The requested revision; 0 if unspecified, null if the body is invalid. */
    private static @Nullable Long revisionOf(Bytes body) {
        try {
            Json question = Json.parse(body);
            return switch (question.kind()) {
                case NULL -> 0L;
                case OBJECT -> {
                    Json revision = question.get("revision");
                    yield revision.kind() == Json.Kind.ABSENT || revision.kind() == Json.Kind.NULL
                            ? (Long) 0L
                            : revision.whole();
                }
                default -> null;
            };
        } catch (BadJson failed) {
            return null;
        }
    }

    private void answer(HttpExchange exchange, long asked, HashAnswer answer) {
        switch (answer) {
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
