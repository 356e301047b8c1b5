package io.binnacle.sim.world;

import io.binnacle.member.replication.transport.http.PeerLimits;
import io.binnacle.member.replication.world.MemberLimits;
import io.binnacle.mvcc.StoreLimits;
import io.binnacle.raft.RaftLimits;
import java.util.SplittableRandom;

/**
 * A member's batch and queue limits. The production values are too high for a simulation's few keys and clients to
 * reach.
 *
 * @param member the member's own limits
 * @param loopKeys reads of up to this many keys stay on the event loops
 * @param uncommittedBytes the maximum bytes waiting to be written to the database
 * @param turnNanosMax the maximum time between two yields while a large entry is applied
 * @param pieceBytes the size of the pieces in which a database is sent, and the unit of the limits for receiving one
 * @param backlog with this many messages on their way to the leader, proposals wait
 */
public record Bounds(
        MemberLimits member, int loopKeys, long uncommittedBytes, long turnNanosMax, int pieceBytes, int backlog) {

    /** The production limits. */
    public static final Bounds WIDE =
            new Bounds(MemberLimits.DEFAULT, 10_000, 4 << 20, 4_000_000, PeerLimits.PIECE_BYTES, 2048);

    /** Picks random limits for each process run. No response may depend on them. */
    static Bounds draw(SplittableRandom random) {
        if (random.nextInt(5) == 0) return WIDE;
        int leafKeys = 4 + Math.powExact(random.nextInt(29), 2) / 28; // mostly few
        int turnChanges = 2 << random.nextInt(9);
        int turnKeys = 8 << random.nextInt(10);
        int wholeBytes = 1 << (10 + random.nextInt(7));
        StoreLimits store = new StoreLimits(leafKeys, turnChanges, turnKeys, wholeBytes, wholeBytes / 16);
        MemberLimits member = limits(store, 8 << random.nextInt(6), 100L << random.nextInt(7));
        return new Bounds(
                member,
                4 << random.nextInt(8),
                64L << (10 + random.nextInt(7)),
                1L << (10 + random.nextInt(11)),
                1024 << random.nextInt(8),
                (int) sometimes(random, 2, WIDE.backlog));
    }

    /** Allows 4 KiB a batch on average, and as much in the inbox. The other limits are those of production. */
    public static MemberLimits limits(StoreLimits store, int logBatches, long applyLag) {
        MemberLimits wide = MemberLimits.DEFAULT;
        return limits(store, logBatches, applyLag, logBatches * 4096L, wide.catchupBytes(), wide.indexBytes());
    }

    private static MemberLimits limits(
            StoreLimits store, int logBatches, long applyLag, long inboxBytes, long catchupBytes, long indexBytes) {
        MemberLimits wide = MemberLimits.DEFAULT;
        return new MemberLimits(
                store,
                wide.raft(),
                logBatches,
                logBatches * 4096L,
                inboxBytes,
                inboxBytes,
                applyLag,
                catchupBytes,
                indexBytes,
                wide.turnMessages(),
                wide.waitingCalls());
    }

    /** Picks limits of which some are so low that a few clients reach them. */
    public static Bounds tight(SplittableRandom random) {
        Bounds usual = draw(random);
        MemberLimits wide = usual.member();
        long messageBytes = sometimes(random, 16, wide.raft().messageBytesMax());
        return usual.with(new MemberLimits(
                wide.store(),
                new RaftLimits(
                        messageBytes,
                        sometimes(random, 16, wide.raft().applyingBytesMax()),
                        (int) sometimes(random, 1, wide.raft().inflightMessagesMax()),
                        sometimes(random, messageBytes, wide.raft().inflightBytesMax())),
                (int) sometimes(random, 4, wide.logBatches()),
                sometimes(random, 64, wide.logBytes()),
                sometimes(random, 64, wide.inboxBytes()),
                sometimes(random, 64, wide.forwardedBytes()),
                sometimes(random, 4, wide.applyLag()),
                sometimes(random, 64, wide.catchupBytes()),
                sometimes(random, 64, wide.indexBytes()),
                (int) sometimes(random, 1, wide.turnMessages()),
                (int) sometimes(random, 2, wide.waitingCalls())));
    }

    /** Wide bounds, but for these three of the member's limits. */
    public static Bounds of(long inboxBytes, long catchupBytes, long indexBytes) {
        return WIDE.with(limits(StoreLimits.DEFAULT, 256, 5000, inboxBytes, catchupBytes, indexBytes));
    }

    /** These bounds, with other limits for the member itself. */
    public Bounds with(MemberLimits limits) {
        return new Bounds(limits, loopKeys, uncommittedBytes, turnNanosMax, pieceBytes, backlog);
    }

    private static long sometimes(SplittableRandom random, long least, long usual) {
        return random.nextInt(4) == 0 ? least << random.nextInt(4) : usual;
    }
}
