package io.binnacle.member.safety.autopilot.repair;

import io.binnacle.backend.Backend;
import io.binnacle.backend.BoltBackend;
import io.binnacle.base.Bytes;
import io.binnacle.base.TimeLimit;
import io.binnacle.base.text.HumanBytes;
import io.binnacle.base.text.LongWork;
import io.binnacle.bolt.BoltFile;
import io.binnacle.bolt.BoltOptions;
import io.binnacle.bolt.BoltSnapshot;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.GradualShrink;
import io.binnacle.member.replication.cluster.PeerCalls;
import io.binnacle.member.replication.cluster.PeerGuard;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.snapshots.IndexLoad;
import io.binnacle.member.replication.snapshots.IndexRoom;
import io.binnacle.member.replication.snapshots.Replica;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.replication.transport.http.PeerAnswer.Answered;
import io.binnacle.member.replication.world.MemberWorld;
import io.binnacle.member.safety.hashes.HashHttp;
import io.binnacle.member.safety.hashes.HashPoll;
import io.binnacle.member.safety.hashes.HashVote;
import io.binnacle.member.safety.hashes.KeysHash;
import io.binnacle.member.safety.hashes.PeerHash;
import io.binnacle.member.safety.hashes.RecordsVote;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.MemberCounts;
import io.binnacle.member.state.health.Reopening;
import io.binnacle.mvcc.MvccStore;
import io.binnacle.mvcc.MvccView;
import io.binnacle.mvcc.StoredKeys;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to get a database from one peer, the donor. Each step is offloaded, and begins the next.
 *
 * <ol>
 *   <li>The donor pins its database and describes it in a {@link DatabaseOffer}.
 *   <li>A majority must confirm the donor's hash at that revision. This comes before the download, since a compaction
 *       may soon make the revision impossible to hash.
 *   <li>The file is downloaded in parts, each with a checksum.
 *   <li>It is kept only if its pages are well-formed, it loads, and its keys have the confirmed hash.
 * </ol>
 */
final class DatabaseFetch {
    private static final Logger LOG = LoggerFactory.getLogger(DatabaseFetch.class);

    /** Syncing as it goes keeps one long sync from holding up the log. */
    private static final long SYNC_BYTES = 16 << 20;

    /** The most that progress adds to a request's timeout, so that a dead donor is given up at any size. */
    private static final long PATIENCE_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

    /** How an attempt has ended. */
    sealed interface Outcome {}

    /** {@link DataLayout#FETCHED} is durable, and holds the entries up to this index. */
    record Confirmed(long index) implements Outcome {}

    /** Nothing is left of the attempt. */
    record Failed(String why) implements Outcome {}

    /** The donor's index does not fit beside the member's own. Nothing is left of the attempt. */
    record Crowded(String why) implements Outcome {}

    private interface Step<T> {
        void take(T input) throws IOException;
    }

    private final LocalMember member;
    private final MemberWorld world;
    private final PeerCalls calls;
    private final Member donor;
    private final Path file;
    private final Consumer<Outcome> ended;
    private final LongWork progress;

    private volatile Metadata headers;

    private volatile boolean abandoned;

    DatabaseFetch(LocalMember member, MemberWorld world, PeerCalls calls, Member donor, Consumer<Outcome> ended) {
        this.ended = ended;
        this.member = member;
        this.world = world;
        this.calls = calls;
        this.donor = donor;
        this.progress = new LongWork(
                member.clock()::nanoTime,
                text -> LOG.atInfo()
                        .addKeyValue("remote-peer-id", Member.hex(donor.id()))
                        .addKeyValue("progress", text)
                        .log("still fetching a database"));
        this.file = member.setup().storage().dataDir().resolve(DataLayout.FETCHED);
        this.headers = PeerGuard.headers(member.clusterId()).and(Metadata.of(HashHttp.MEMBER, Member.hex(member.id())));
    }

    /** Takes no further step. */
    void abandon() {
        abandoned = true;
    }

    void begin() {
        ask("POST", DatabaseDonor.OFFER, Metadata.EMPTY, 0, answer -> poll(DatabaseOffer.parse(answer.body())));
    }

    /** Why a database of this size must not be fetched; empty if it may. The log needs room for two more segments. */
    static String lackOfRoom(LocalMember member, MemberWorld world, long databaseBytes) throws IOException {
        Path directory = member.setup().storage().dataDir();
        long neededBytes = databaseBytes + 2 * world.log().segmentBytes();
        return world.disk().usableBytes(directory) >= neededBytes
                ? ""
                : "the disk of " + directory + " has less than " + HumanBytes.format(neededBytes) + " free";
    }

    private void poll(DatabaseOffer offer) throws IOException {
        headers = headers.and(Metadata.of(DatabaseDonor.TRANSFER, Long.toString(offer.transfer())));
        String lack = lackOfRoom(member, world, offer.lengthBytes());
        if (!lack.isEmpty()) throw new IOException(lack);
        HashPoll.audit(member, calls, offer.lengthBytes(), offer.index())
                .ask(offer.members(), offer.revision(), peers -> offload(peers, answers -> download(offer, answers)));
    }

    private void download(DatabaseOffer offer, List<PeerHash> peers) throws IOException {
        HashVote vote = new HashVote(offer.members(), peers);
        KeysHash wanted = peers.stream()
                .filter(peer -> peer.peer().id() == donor.id())
                .filter(peer -> new RecordsVote(offer.members(), peers)
                        .trusts(peer, member.id(), member.published().recordsHash(offer.index())))
                .flatMap(peer -> Stream.ofNullable(peer.keys()))
                .filter(keys -> keys.revision() == offer.revision() && vote.confirms(keys))
                .findFirst()
                .orElseThrow(() -> new IOException("no majority confirms its keys at revision " + offer.revision()));
        member.database().indexRoom().checkForTwin(); // spares a download that could not be checked
        world.disk().open(file, Disk.Open.CREATE_OR_TRUNCATE).close();
        askPart(offer, wanted, 0);
    }

    private void askPart(DatabaseOffer offer, KeysHash wanted, long offset) {
        ask("GET", DatabaseDonor.PART, Metadata.of(DatabaseDonor.OFFSET, Long.toString(offset)), offset, answer -> {
            long end = store(answer, offset, offer.lengthBytes());
            if (end < offer.lengthBytes()) {
                progress.reached(end, offer.lengthBytes());
                askPart(offer, wanted, end);
                return;
            }
            release();
            checkPages();
            checkContents(offer, wanted);
            world.disk().syncDirectory(member.setup().storage().dataDir().resolve(DataLayout.SNAP));
            ended.accept(new Confirmed(offer.index()));
        });
    }

    /** Returns the offset of the next part. */
    private long store(Answered answer, long offset, long lengthBytes) throws IOException {
        Bytes part = answer.body();
        long end = offset + part.length();
        boolean intact = DatabaseDonor.checksum(part).equals(answer.headers().get(DatabaseDonor.CHECKSUM));
        if (!intact || part.isEmpty() || end > lengthBytes) {
            throw new IOException("the part at byte " + offset + " was changed on the way");
        }
        try (DiskFile out = world.disk().open(file, Disk.Open.WRITE)) {
            out.write(offset, part.asByteBuffer());
            if (end == lengthBytes || end / SYNC_BYTES != offset / SYNC_BYTES) out.sync();
        }
        return end;
    }

    private void checkPages() throws IOException {
        try (BoltFile bolt =
                        BoltFile.open(world.disk(), file, BoltOptions.defaults().withReadOnly(true));
                BoltSnapshot snapshot = bolt.snapshot()) {
            List<String> flaws = bolt.check(snapshot);
            if (!flaws.isEmpty()) throw new IOException("its database is damaged: " + flaws.getFirst());
        }
    }

    private void checkContents(DatabaseOffer offer, KeysHash wanted) throws IOException {
        try (Backend backend = BoltBackend.openReceived(world.disk(), file, world.backend(), world.clock());
                IndexRoom.Claim claim = member.database().indexRoom().claim(() -> !abandoned)) {
            if (backend.consistentIndex() != offer.index()) {
                throw new IOException(
                        "its database is at entry " + backend.consistentIndex() + ", not " + offer.index());
            }
            StoredKeys keys = IndexLoad.read(backend, world, claim);
            MvccStore store = Replica.restore(backend, member.setup(), keys, new MemberCounts())
                    .store();
            MvccView view = store.view();
            try {
                if (!KeysHash.of(store.hash(view, 0)).matches(wanted)) {
                    throw new IOException("its database has other keys than the majority");
                }
            } finally {
                view.release();
            }
        }
    }

    /** The more has been fetched, the longer the donor may pause: the next attempt would begin with nothing. */
    private void ask(String method, String path, Metadata more, long fetchedBytes, Step<Answered> then) {
        long timeoutNanos = member.setup().timing().requestTimeoutNanos()
                + Math.min(TimeLimit.passNanos(fetchedBytes), PATIENCE_NANOS_MAX);
        calls.call(
                donor.peerUrls(),
                method,
                path,
                headers.and(more),
                Bytes.EMPTY,
                timeoutNanos,
                answer -> offload(answer, got -> then.take(accepted(got))));
    }

    private static Answered accepted(PeerAnswer answer) throws IOException {
        return switch (answer) {
            case PeerAnswer.Failed(String why) -> throw new IOException(why);
            case Answered answered ->
                switch (answered.status()) {
                    case 200 -> answered;
                    case 404 -> throw new IOException("it is etcd, or its autopilot is off");
                    default -> throw new IOException(answered.body().toUtf8().strip());
                };
        };
    }

    private <T> void offload(T input, Step<T> step) {
        world.offload().run(() -> {
            try {
                if (!abandoned) step.take(input);
            } catch (Reopening lack) {
                ended.accept(new Crowded(lack.getMessage() + giveUp()));
            } catch (IOException | RuntimeException failed) { // a damaged file can break any code that reads it
                ended.accept(new Failed("member " + Member.hex(donor.id()) + ": " + failed.getMessage() + giveUp()));
            }
        });
    }

    /** Deletes the download. Returns what to add to the reason if that fails. */
    private String giveUp() {
        release();
        try {
            if (!abandoned) GradualShrink.delete(world.disk(), file);
            return "";
        } catch (IOException failed) {
            return "; " + failed.getMessage();
        }
    }

    /** If this is lost, the donor releases its pages a little later. */
    private void release() {
        if (headers.get(DatabaseDonor.TRANSFER) == null) return;
        long timeoutNanos = member.setup().timing().requestTimeoutNanos();
        calls.call(donor.peerUrls(), "POST", DatabaseDonor.END, headers, Bytes.EMPTY, timeoutNanos, answer -> {});
    }
}
