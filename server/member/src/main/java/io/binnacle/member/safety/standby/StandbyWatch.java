package io.binnacle.member.safety.standby;

import io.binnacle.api.status.StandbyStatus;
import io.binnacle.base.Bytes;
import io.binnacle.io.DataLayout;
import io.binnacle.member.replication.cluster.Duty;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerHttp;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.hashes.HashPoll;
import io.binnacle.member.safety.hashes.KeysHash;
import io.binnacle.member.safety.hashes.PeerHash;
import io.binnacle.member.state.commands.Member;
import io.binnacle.mvcc.CompactionHashes;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A standby is a learner that keeps a copy of the data for a take-over. This duty compares the hashes that its
 * compactions take with the leader's, stores when it was last current, and serves its status page.
 *
 * <p>It asks for the hash of the second-newest compaction. The leader has that hash in memory or refuses it as
 * compacted, and so reads no key. For the newest one it would scan its store if it has restarted, or is still
 * compacting.
 */
public final class StandbyWatch extends Duty implements HttpHandler {
    private static final Logger LOG = LoggerFactory.getLogger(StandbyWatch.class);
    /** Each round writes a file. The time in it may be this much too old, which errs on the safe side. */
    private static final long PERIOD_NANOS = TimeUnit.SECONDS.toNanos(5);
    /** Only a bound: the file holds one number. */
    private static final int FILE_BYTES_MAX = 4096;

    private final Freshness freshness;
    private final RequestLimits limits;
    private final HashPoll poll;
    private final MemberWorld world;
    private final Path file;
    private long askedRevision;
    private boolean warned;
    private volatile StandbyStatus.Hashes hashes = StandbyStatus.Hashes.NONE;

    public StandbyWatch(
            LocalMember member, MemberWorld world, Freshness freshness, RequestLimits limits, PeerCalls calls)
            throws IOException {
        super("standby", member, PERIOD_NANOS);
        this.freshness = freshness;
        this.limits = limits;
        this.poll = HashPoll.plain(member, calls);
        this.world = world;
        this.file = member.setup().storage().dataDir().resolve(DataLayout.STANDBY);
        String stored = world.disk().exists(file)
                ? world.disk().read(file, FILE_BYTES_MAX).toUtf8()
                : "";
        if (stored.matches("\\d{1,18}\n")) freshness.wasCurrentAt(Long.parseLong(stored.strip()));
    }

    public Freshness freshness() {
        return freshness;
    }

    /** Thread-safe. */
    public StandbyStatus.Hashes hashes() {
        return hashes;
    }

    @Override
    protected void round() {
        if (!member.isStandby()) {
            if (!warned) LOG.warn("this member votes, so --role=standby has no effect; remove that setting");
            warned = true;
            return;
        }
        member.database().store().compactionHashes().want();
        if (!freshness.isCurrent()) return;
        if (!member.gate().isResting()) member.gate().recovered();
        Consumer<Boolean> stored = await(unused -> {});
        long millis = member.clock().wallMillis() - TimeUnit.NANOSECONDS.toMillis(freshness.lagNanos());
        world.offload().run(() -> stored.accept(store(millis)));
        askLeader();
    }

    /** A restart touches the log's files, so their times cannot tell how old the data is. */
    private boolean store(long currentMillis) {
        try {
            world.disk().write(file, Bytes.utf8(currentMillis + "\n"));
            return true;
        } catch (IOException failed) {
            return false; // an older time, or none, errs on the safe side
        }
    }

    private void askLeader() {
        long compacted = member.published().kv().compactRevision();
        List<CompactionHashes.Stored> due = member.database().store().compactionHashes().all().stream()
                .filter(each -> each.revision() > askedRevision && each.revision() < compacted && each.asBefore())
                .toList();
        Member leader = member.membership().member(member.raft().leadership().leader());
        if (due.isEmpty() || leader == null) return;
        CompactionHashes.Stored stored = due.getLast();
        askedRevision = stored.revision();
        KeysHash own = new KeysHash(stored.revision(), stored.hash(), stored.compactRevision(), stored.revision());
        poll.ask(List.of(leader), own.revision(), await(answers -> answers.forEach(answer -> compare(own, answer))));
    }

    private void compare(KeysHash own, PeerHash answer) {
        KeysHash theirs = answer.keys();
        StandbyStatus.Hashes before = hashes;
        if (theirs == null || before.differingRevision() != 0) return;
        if (own.matches(theirs)) {
            Instant since = before.agreed() > 0
                    ? before.since()
                    : Instant.ofEpochMilli(member.clock().wallMillis());
            hashes = new StandbyStatus.Hashes(before.agreed() + 1, since, 0);
        } else if (own.contradicts(theirs)) {
            hashes = new StandbyStatus.Hashes(before.agreed(), before.since(), own.revision());
            LOG.atError()
                    .addKeyValue("revision", own.revision())
                    .addKeyValue("leader-id", Member.hex(answer.peer().id()))
                    .log("this standby has other keys than the leader");
        }
    }

    /** Runs on an event loop. */
    @Override
    public void handle(HttpExchange exchange) {
        Path data = member.setup().storage().dataDir().toAbsolutePath();
        Path wal = member.setup().log().walDir().toAbsolutePath();
        StandbyStatus status = new StandbyStatus(
                freshness.isConfirmed() ? Duration.ofNanos(freshness.lagNanos()) : null,
                hashes,
                member.gate().failure(),
                limits.exceeded(),
                data.toString(),
                wal.equals(data.resolve(DataLayout.WAL)) ? "" : wal.toString(),
                Member.messages(member.membership().members()));
        exchange.respond(200, PeerHttp.JSON, status.toJson().toBytes());
    }
}
