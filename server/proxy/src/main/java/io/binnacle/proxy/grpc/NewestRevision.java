package io.binnacle.proxy.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.Bytes;
import io.binnacle.rpc.Code;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Remembers the highest revision that a reply named, and asks other members where one answers from further back, so
 * that reads never go back in time. Any thread; blocks.
 */
final class NewestRevision {

    /** Members are asked in turn, so this reaches each of the largest cluster that makes sense. */
    private static final int ATTEMPTS_MAX = 10;

    private final boolean wanted;
    private final AtomicLong newest = new AtomicLong();

    /** {@code wanted}: else replies go through as they are. */
    NewestRevision(boolean wanted) {
        this.wanted = wanted;
    }

    /** Asks a member. */
    @FunctionalInterface
    interface Read {
        Bytes reply() throws Refused, InterruptedException;
    }

    Bytes reply(Read read) throws Refused, InterruptedException {
        if (!wanted) return read.reply();
        long before = newest.get();
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            Bytes reply = read.reply();
            long revision = revisionOf(reply);
            newest.accumulateAndGet(revision, Math::max);
            if (revision >= before) return reply;
        }
        throw new Refused(
                Code.UNAVAILABLE,
                "etcdclient: no cluster members have a revision higher than the previously received revision");
    }

    private static long revisionOf(Bytes reply) throws Refused {
        try {
            return RangeResponse.parseFrom(reply.asByteBuffer()).getHeader().getRevision();
        } catch (InvalidProtocolBufferException malformed) {
            throw Refused.malformed(malformed);
        }
    }
}
