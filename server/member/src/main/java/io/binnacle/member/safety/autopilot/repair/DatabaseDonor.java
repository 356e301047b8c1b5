package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.backend.Checkpoint;
import io.binnacle.base.Bytes;
import io.binnacle.base.Crc32c;
import io.binnacle.io.Agent;
import io.binnacle.io.Offload;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerGuard;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.ports.ClientCheckpoint;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.SnapshotSource;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.safety.hashes.HashHttp;
import io.binnacle.member.safety.hashes.HashPoll;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpRoutes;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Gives this member's database to a peer that repairs itself, one peer at a time: a {@link DatabaseOffer}, its parts,
 * and the end. As an agent, it releases a transfer that was abandoned. Thread-safe.
 *
 * <p>Anybody who reaches the port can name a member. So each request carries a secret of the asker's process, which
 * the member at the listed peer URL must first confirm as its own.
 */
final class DatabaseDonor implements Agent {

    private static final String ROUTES = "/binnacle/database/";
    static final String OFFER = ROUTES + "offer";
    static final String PART = ROUTES + "part";
    static final String END = ROUTES + "end";
    private static final String ASKER = ROUTES + "asker";
    private static final String SECRET = "X-Binnacle-Secret";

    /** The headers that name a transfer, the start of a part, and its checksum. */
    static final String TRANSFER = "X-Binnacle-Transfer";

    static final String OFFSET = "X-Binnacle-Offset";
    static final String CHECKSUM = "X-Binnacle-Checksum";

    private static final int PART_BYTES = 1 << 20;

    /** A pinned database. */
    private final class Transfer {
        final long id = ids.incrementAndGet();
        final long asker;
        final String secret;
        final SnapshotSource database;
        volatile long usedNanos = member.clock().nanoTime();

        Transfer(long asker, String secret, ClientCheckpoint checkpoint) {
            this.secret = secret;
            this.asker = asker;
            this.database = member.database().lend(checkpoint, Member.hex(asker));
        }

        Bytes read(long offset) throws IOException {
            usedNanos = member.clock().nanoTime();
            byte[] part = new byte[(int) Math.min(PART_BYTES, database.length() - offset)];
            database.read(offset, ByteBuffer.wrap(part));
            return Bytes.of(part);
        }

        /** The asker polls the others between the offer and the first part. */
        long expiryNanos() {
            return usedNanos
                    + HashPoll.timeoutNanos(member, database.length())
                    + member.setup().timing().electionNanos();
        }
    }

    private final LocalMember member;
    private final Offload offload;
    private final PeerCalls calls;
    private final String ownSecret;
    private final AtomicLong ids;
    private final AtomicReference<@Nullable Transfer> open = new AtomicReference<>();
    private volatile boolean closed;

    DatabaseDonor(LocalMember member, Offload offload, PeerCalls calls, RandomGenerator secrets) {
        this.member = member;
        this.calls = calls;
        this.ownSecret = HexFormat.of().toHexDigits(secrets.nextLong());
        this.offload = offload;
        this.ids = new AtomicLong(Math.abs(member.clock().wallMillis())); // unlike those of an earlier run
    }

    /** The calls by which this member asks another donor. */
    PeerCalls asking() {
        return (urls, method, path, headers, body, timeoutNanos, then) -> {
            Metadata all = path.startsWith(ROUTES) ? headers.and(Metadata.of(SECRET, ownSecret)) : headers;
            calls.call(urls, method, path, all, body, timeoutNanos, then);
        };
    }

    private static String secretOf(HttpExchange exchange) {
        return Objects.requireNonNullElse(exchange.headers().get(SECRET), "");
    }

    private static boolean shows(HttpExchange exchange, String secret) {
        return MessageDigest.isEqual(
                secretOf(exchange).getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8));
    }

    /** Hashes leave out leases, users and members, so each part has a checksum. */
    static String checksum(Bytes part) {
        return Integer.toUnsignedString(Crc32c.update(0, part));
    }

    void addTo(HttpRoutes.Builder routes, PeerGuard guard) {
        routes.exact(OFFER, guard.guard("POST", this::offer))
                .exact(PART, guard.guard("GET", this::part))
                .exact(END, guard.guard("POST", this::end))
                .exact(ASKER, PeerHttp.allow("GET", this::confirm)); // a member on a stand-in may not be ready
    }

    private void confirm(HttpExchange exchange) {
        if (shows(exchange, ownSecret)) {
            exchange.respond(200, Metadata.of(HashHttp.MEMBER, Member.hex(member.id())), Bytes.EMPTY);
        } else {
            PeerHttp.error(exchange, 403, "this member has not asked");
        }
    }

    private void offer(HttpExchange exchange) {
        Member asker = member.membership().members().stream()
                .filter(each -> Member.hex(each.id()).equals(exchange.headers().get(HashHttp.MEMBER)))
                .findFirst()
                .orElse(null);
        if (asker == null || !secretOf(exchange).matches("[0-9a-f]{16}")) {
            PeerHttp.error(exchange, 403, "only a member gets the database");
        } else if (isSound(exchange)) {
            callBack(exchange, asker);
        }
    }

    private void callBack(HttpExchange exchange, Member asker) {
        Metadata secret = Metadata.of(SECRET, secretOf(exchange));
        long timeoutNanos = member.setup().timing().requestTimeoutNanos();
        calls.call(asker.peerUrls(), "GET", ASKER, secret, Bytes.EMPTY, timeoutNanos, answer -> {
            if (answer instanceof PeerAnswer.Answered answered
                    && answered.status() == 200
                    && Member.hex(asker.id()).equals(answered.headers().get(HashHttp.MEMBER))) {
                catchUp(exchange, asker.id());
            } else {
                String why = "only a member gets the database, and it must confirm that at its peer URL";
                exchange.loop().execute(() -> PeerHttp.error(exchange, 403, why));
            }
        });
    }

    private boolean isSound(HttpExchange exchange) {
        if (!member.health().isSuspect()) return true;
        PeerHttp.error(exchange, 503, Refusal.DAMAGED.text());
        return false;
    }

    /** The database must not be older than the start of the asker's log. */
    private void catchUp(HttpExchange exchange, long asker) {
        member.raft()
                .readBarrier(
                        () -> {
                            if (!member.database().checkpoint(pinned -> begin(exchange, asker, pinned))) {
                                refuse(exchange, Refusal.TOO_MANY_REQUESTS.text());
                            }
                        },
                        why -> refuse(exchange, why.text()));
    }

    private void begin(HttpExchange exchange, long asker, ClientCheckpoint pinned) {
        Transfer before = open.get();
        boolean free = before == null || before.asker == asker;
        Transfer next = free && pinned.database().state() == Checkpoint.State.READY
                ? new Transfer(asker, secretOf(exchange), pinned)
                : null;
        if (next == null || !open.compareAndSet(before, next)) {
            if (next != null) next.database.close();
            pinned.close();
            refuse(exchange, "the database is busy");
            return;
        }
        if (before != null) before.database.close();
        if (closed) release(next);
        DatabaseOffer offer = new DatabaseOffer(
                next.id,
                pinned.database().index(),
                pinned.revision(),
                next.database.length(),
                member.membership().members());
        exchange.loop().execute(() -> exchange.respond(200, PeerHttp.JSON, offer.toJson()));
        member.agents().wakeCore();
    }

    private static void refuse(HttpExchange exchange, String why) {
        exchange.loop().execute(() -> PeerHttp.error(exchange, 503, why));
    }

    private void part(HttpExchange exchange) {
        Transfer transfer = named(exchange);
        if (transfer == null || !isSound(exchange)) return;
        String text = String.valueOf(exchange.headers().get(OFFSET));
        if (!text.matches("[0-9]{1,18}") || Long.parseLong(text) >= transfer.database.length()) {
            PeerHttp.error(exchange, 400, "the offset is not within the database");
            return;
        }
        offload.run(exchange.loop().elsewhere(() -> {
            try {
                Bytes part = transfer.read(Long.parseLong(text));
                Metadata headers = Metadata.of("Content-Type", "application/octet-stream", CHECKSUM, checksum(part));
                exchange.loop().execute(() -> exchange.respond(200, headers, part));
            } catch (IOException failed) {
                refuse(exchange, String.valueOf(failed.getMessage()));
            }
        }));
    }

    private void end(HttpExchange exchange) {
        Transfer transfer = named(exchange);
        if (transfer == null) return;
        release(transfer);
        exchange.respond(200, Metadata.EMPTY, Bytes.EMPTY);
    }

    /** The transfer that the request names. If that is not open, refuses the request and returns null. */
    private @Nullable Transfer named(HttpExchange exchange) {
        Transfer now = open.get();
        String id = exchange.headers().get(TRANSFER);
        if (now != null && Long.toString(now.id).equals(id) && shows(exchange, now.secret)) return now;
        PeerHttp.error(exchange, 410, "the transfer has ended");
        return null;
    }

    private void release(Transfer transfer) {
        if (open.compareAndSet(transfer, null)) transfer.database.close();
    }

    @Override
    public String name() {
        return "database-donor";
    }

    @Override
    public int doWork() {
        Transfer now = open.get();
        if (now == null || member.clock().nanoTime() - now.expiryNanos() < 0) return 0;
        release(now);
        return 1;
    }

    @Override
    public long nextDeadlineNanos() {
        Transfer now = open.get();
        return now == null ? Long.MAX_VALUE : now.expiryNanos();
    }

    @Override
    public void onClose() {
        closed = true;
        Transfer now = open.getAndSet(null);
        if (now != null) now.database.close();
    }
}
