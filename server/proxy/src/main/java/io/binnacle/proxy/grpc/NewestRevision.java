package io.binnacle.proxy.grpc;

import io.binnacle.api.etcdserverpb.RangeResponse;
import io.binnacle.base.Bytes;
import io.binnacle.base.Code;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Enforces monotonic reads: tracks the highest revision seen in a response and retries on other members if a response
 * is older. Thread-safe; methods block.
 */
final class NewestRevision {

    /** Members are tried round-robin, so this covers the largest practical cluster. */
    private static final int ATTEMPTS_MAX = 10;

    private final boolean wanted;
    private final AtomicLong newest = new AtomicLong();

    /** If {@code wanted} is false, responses pass through unchecked. */
    NewestRevision(boolean wanted) {
        this.wanted = wanted;
    }

    /** Sends the request to a member. */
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
        return Upstream.parsed(RangeResponse.parser(), reply).getHeader().getRevision();
    }
}
