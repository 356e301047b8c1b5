package io.binnacle.rpc.flow;

import io.binnacle.base.Check;
import io.binnacle.base.SharedBudget;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The heap that a server keeps for its clients. Requests and responses have half each. A request may wait for its
 * response, but a response waits only for clients, so the two cannot block each other.
 *
 * <p>Bytes that could not ask first, such as request heads and HTTP/2's first windows, are an <em>overdraft</em>. It
 * delays nobody, and has a limit of the same size.
 *
 * <p>A client has <em>stopped</em> if bytes have waited for it for {@link #STOP_TICKS}, and none of them has moved.
 * What it holds then counts as overdraft too. It is closed only if that cannot take it while a connection that holds
 * less is waiting, or if the overdraft gets others refused. Thread-safe.
 */
public final class Buffers {

    /** A smaller message fits the memory that each call has to itself. It is not counted, and never waits. */
    public static final int SMALL_BYTES = 2048;

    /** Five seconds. TCP tells of a reader's progress only in steps of 64 KiB or more. */
    static final int STOP_TICKS = 20;

    final Budget requests;
    final Budget responses;
    private final long bytesMax;
    private final SharedBudget windows;
    private final AtomicLong unaskedBytes = new AtomicLong();
    private final Set<Account> accounts = ConcurrentHashMap.newKeySet();

    public Buffers(long bytesMax) {
        this.bytesMax = bytesMax;
        this.requests = new Budget(bytesMax / 2);
        this.responses = new Budget(bytesMax / 2);
        this.windows = new SharedBudget(bytesMax / 2);
    }

    public long bytesMax() {
        return bytesMax;
    }

    /** All that is held, with the overdraft. */
    public long usedBytes() {
        return requests.usedBytes() + responses.usedBytes() + unaskedBytes.get();
    }

    /** The part of the overdraft that may be promised to clients, so that they can send without asking. */
    public SharedBudget windows() {
        return windows;
    }

    private long overdraftBytes() {
        return unaskedBytes.get() + requests.excessBytes() + responses.excessBytes();
    }

    /** Whether the overdraft is nearly used up. A request that waits, and can be refused alone, should then be. */
    public boolean isStrained() {
        return overdraftBytes() > bytesMax / 4 * 3;
    }

    private void judgeStopped(List<Account> stopped, Budget budget, Function<Account, Budget.Share> share) {
        record Holder(Account account, long bytes) {}
        List<Holder> holders = stopped.stream()
                .map(each -> new Holder(each, share.apply(each).bytes()))
                .sorted(Comparator.comparingLong(Holder::bytes).reversed())
                .toList();
        long heldBytes = holders.stream().mapToLong(Holder::bytes).sum();
        budget.waive(Math.min(heldBytes, bytesMax / 2));
        budget.retry();
        long poorestBytes = budget.poorestBytes();
        for (Holder each : holders) {
            if (heldBytes <= bytesMax / 2 || each.bytes <= poorestBytes) return;
            heldBytes -= each.bytes;
            each.account.evict();
        }
    }

    /** The time of one event loop. A loop that is held up does not tick, so its pause is not taken for its clients'. */
    public final class Ticker {
        private final AtomicLong ticks = new AtomicLong();

        private @Nullable ResponseBuffer admitted; // owned by the loop

        /** A message that is admitted at once is sent at once, or never. So the next one ends its credit. */
        void admitted(@Nullable ResponseBuffer next) {
            if (admitted != null && !admitted.equals(next)) admitted.sent();
            admitted = next;
        }

        /** Call on the loop, four times a second. */
        public void tick() {
            ticks.incrementAndGet();
            admitted(null);
            List<Account> stopped =
                    accounts.stream().filter(Account::hasStopped).toList();
            judgeStopped(stopped, requests, each -> each.requests);
            judgeStopped(stopped, responses, each -> each.responses);
            if (isStrained()) stopped.forEach(Account::evict);
        }

        /** {@code close} runs at most once, on any loop. It must have the connection closed, and then the account. */
        public Account open(Runnable close) {
            Account account = new Account(this, close);
            accounts.add(account);
            return account;
        }
    }

    /** What one connection holds. Only its own loop changes that, but any loop may choose to close it. */
    public final class Account {
        final Budget.Share requests = Buffers.this.requests.new Share();
        final Budget.Share responses = Buffers.this.responses.new Share();
        final Ticker ticker;
        private final Runnable close;
        private final AtomicLong unaskedBytes = new AtomicLong();
        /** The bytes that wait for the client to send them, and to take them. */
        private long toSendBytes;

        private long toTakeBytes;
        private boolean listening = true;
        /** When the client last made progress, or {@link Long#MAX_VALUE} while nothing waits for it. */
        private volatile long progressTick = Long.MAX_VALUE;

        private volatile boolean closing;

        private Account(Ticker ticker, Runnable close) {
            this.ticker = ticker;
            this.close = close;
        }

        public Buffers buffers() {
            return Buffers.this;
        }

        /** Whether the connection is being closed, so that nothing more may be buffered for it. */
        public boolean isClosing() {
            return closing;
        }

        /** All that it holds. Thread-safe. */
        public long bytes() {
            return requests.bytes() + responses.bytes() + unaskedBytes.get();
        }

        /** The requests that have their permits. */
        public long requestBytes() {
            return requests.bytes();
        }

        /** The responses that wait for the client. */
        public long backlogBytes() {
            return toTakeBytes;
        }

        /** Call when the client has sent something. That is progress only while it has nothing to take. */
        public void received() {
            if (toSendBytes > 0 && toTakeBytes == 0) progressed();
        }

        /** Sets whether the server reads the connection. While it does not, the client cannot be asked to send. */
        public void listens(boolean now) {
            if (now == listening) return;
            listening = now;
            if (toTakeBytes == 0) progressed();
        }

        long tick() {
            return ticker.ticks.get();
        }

        /**
         * Call when a response has moved that has waited since this tick. One that began after the last progress says
         * nothing of those before it, or a client could keep a paused stream for ever by using another.
         */
        void moved(long sinceTick) {
            if (sinceTick <= progressTick) progressed();
        }

        /** Call when the connection's socket has taken a part of what was queued for it. */
        public void progressed() {
            long now = toTakeBytes > 0 || (listening && toSendBytes > 0) ? ticker.ticks.get() : Long.MAX_VALUE;
            if (now != progressTick) progressTick = now;
        }

        void awaits(long moreToSend, long moreToTake) {
            boolean begins = toTakeBytes == 0 && (moreToTake > 0 || toSendBytes == 0);
            toSendBytes += moreToSend;
            toTakeBytes += moreToTake;
            Check.that(toSendBytes >= 0 && toTakeBytes >= 0, "a client owes less than nothing");
            if (begins || (moreToSend + moreToTake < 0 && toTakeBytes == 0)) progressed();
        }

        private boolean hasStopped() {
            return ticker.ticks.get() - progressTick > STOP_TICKS;
        }

        void unasked(long more) {
            if (closing) return;
            unaskedBytes.addAndGet(more);
            Buffers.this.unaskedBytes.addAndGet(more);
        }

        /**
         * Call when bytes have come that no permit covers. Beyond the limit, the only way to refuse them is to close
         * the connection. The message that they belong to does not count, so that any one fits.
         */
        void overdrew(long messageBytes) {
            if (overdraftBytes() - messageBytes > bytesMax) evict();
        }

        private synchronized void evict() {
            if (closing) return;
            closing = true;
            close.run();
        }

        /** Gives everything back. Call once the connection has let go of its buffers. */
        public void close() {
            synchronized (this) {
                closing = true;
            }
            accounts.remove(this);
            Buffers.this.unaskedBytes.addAndGet(-unaskedBytes.getAndSet(0));
            requests.close();
            responses.close();
        }
    }
}
