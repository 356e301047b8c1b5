package io.binnacle.proxy.grpc;

import io.binnacle.base.Check;
import io.binnacle.base.HeapShares;
import io.binnacle.rpc.flow.Budget;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gets the permits of one call or {@link Feed}, over all of its attempts. Owned by one thread at a time.
 *
 * <ol>
 *   <li>The request goes to the first member that has room for it. So one that hangs takes what fits, and no more.
 *   <li>A response stays in its member until it has a permit for its declared length.
 *   <li>What can be asked for again stays there for {@link #PATIENCE_NANOS} at most, and is asked for again once it has
 *       its permit. To a member the proxy is one client, so a response that is left there keeps others waiting.
 * </ol>
 */
final class Admission implements AutoCloseable {

    /** Less than the time after which a member takes its client for stopped. */
    static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Supplier<@Nullable String> payer;
    private final long requestBytes;
    private final Runnable counted;
    /** The request's permit, and the queues in which it waits for another. */
    private final Map<Member, Permit> requests = HashMap.newHashMap(1);

    private @Nullable Member member;
    private @Nullable Permit response;
    /** Whether that permit was granted after its call had been given up, and so is for the next attempt. */
    private boolean prepaid;

    /**
     * Holds nothing yet.
     *
     * @param payer the address of the client's connection; null while several clients get the responses
     * @param requestBytes what the call holds until it ends; 0 for a stream that keeps nothing
     * @param counted runs once, when a member's budget has begun to count the request
     */
    Admission(Supplier<@Nullable String> payer, long requestBytes, Runnable counted) {
        this.payer = payer;
        this.requestBytes = requestBytes;
        this.counted = counted;
    }

    /**
     * Chooses the member for the next attempt; the same again while it has a permit for a response there. Returns null
     * if none has room, and unparks the thread once one has.
     */
    @Nullable
    Member choose(List<Member> connected) {
        if (response != null && connected.contains(member)) return member;
        releaseResponse();
        Function<Member, Permit> ask = at -> new Permit(at.requests(), payer.get(), requestBytes);
        for (Member each : connected) {
            if (requestBytes > 0 && !requests.computeIfAbsent(each, ask).isGranted()) continue;
            Permit kept = requests.remove(each);
            releaseRequests();
            if (kept != null) requests.put(each, kept);
            if (member == null) counted.run();
            member = each;
            return each;
        }
        return null;
    }

    boolean hasChosen() {
        return member != null;
    }

    /**
     * Waits for the permit of a response that has begun, in place of the last one's.
     *
     * @param until when to cancel the call, or {@link CallContext#FOREVER}
     * @return false if the call was cancelled, and is to be made again
     * @throws Refused if the caller has left
     */
    boolean admit(int length, UpstreamCall call, long until, CallContext caller) throws Refused, InterruptedException {
        long bytes = HeapShares.arrayBytes(length);
        // It may have grown since, and would otherwise never have its turn.
        if (prepaid && bytes <= 2 * Check.present(response).bytes()) {
            Check.present(response).resize(bytes);
            prepaid = false;
            return true;
        }
        releaseResponse();
        Budget budget = Check.present(member).responses();
        String asker = payer.get();
        for (response = new Permit(budget, asker, bytes); !response.isGranted(); caller.pause()) {
            if (!prepaid && until != CallContext.FOREVER && System.nanoTime() - until >= 0) {
                call.cancel();
                prepaid = true;
            }
            String now = payer.get();
            if (Objects.equals(asker, now)) continue;
            asker = now; // those who have joined a feed must not wait for its first client
            response.close();
            response = new Permit(budget, asker, bytes);
        }
        return !prepaid;
    }

    /** The permit of the last response that was admitted, unless it has been released. */
    @Nullable
    Permit response() {
        return response;
    }

    void releaseResponse() {
        if (response != null) response.close();
        response = null;
        prepaid = false;
    }

    private void releaseRequests() {
        requests.values().forEach(Permit::close);
        requests.clear();
    }

    @Override
    public void close() {
        releaseRequests();
        releaseResponse();
    }
}
