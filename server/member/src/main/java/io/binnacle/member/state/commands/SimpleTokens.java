package io.binnacle.member.state.commands;

import io.binnacle.base.SharedBudget;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The login tokens valid on this member. Tokens are created when a login's entry is applied, so every member gets the
 * same ones. They are kept only in memory. One ends when it has gone unused on this member for a while, or for the
 * longest of all when a new one needs its room. Its client then logs in again.
 *
 * <p>The apply agent creates and removes tokens; any thread may look up a token's user.
 */
public final class SimpleTokens {
    /** The heap of a login without the characters of its token and user. */
    private static final int LOGIN_BYTES = 160;

    /** So many tokens that expire together do not hold up the apply agent. */
    private static final int EXPIRY_STEPS_MAX = 4096;

    private static final class Login {
        private final String token;
        private final String user;
        private volatile long usedNanos;

        /** The last use that its place in the queue reflects. Apply agent only. */
        private long queuedNanos;

        Login(String token, String user, long usedNanos) {
            this.token = token;
            this.user = user;
            this.usedNanos = usedNanos;
            this.queuedNanos = usedNanos;
        }

        long heapBytes() {
            return LOGIN_BYTES + (long) Character.BYTES * (token.length() + user.length());
        }
    }

    private final ConcurrentHashMap<String, Login> byToken = new ConcurrentHashMap<>();

    /**
     * Apply agent only. A lookup takes no lock and does not move its login. So the first is the longest unused only if
     * it has not been used since it was queued; otherwise it is queued again.
     */
    private final PriorityQueue<Login> byUse =
            new PriorityQueue<>((a, b) -> Long.signum(a.queuedNanos - b.queuedNanos));

    private final long ttlNanos;
    private final SharedBudget bytes;

    /** An unused token stays valid for {@code ttlNanos}, as long as all fit into {@code bytesMax}. */
    SimpleTokens(long ttlNanos, long bytesMax) {
        this.ttlNanos = ttlNanos;
        this.bytes = new SharedBudget(bytesMax);
    }

    /** The heap that the tokens may take. It is reached when a valid one is dropped. */
    public SharedBudget bytes() {
        return bytes;
    }

    String assign(String prefix, long index, String user, long nowNanos) {
        Login login = new Login(prefix + "." + index, user, nowNanos);
        while (!byUse.isEmpty() && bytes.used() + login.heapBytes() > bytes.max()) {
            Login first = byUse.remove();
            // One that was queued at this instant goes anyway, or constant use would keep this loop from ending.
            if (first.usedNanos != first.queuedNanos && nowNanos - first.queuedNanos > 0) {
                enqueue(first);
            } else {
                if (!isOver(first, nowNanos)) bytes.reach();
                drop(first);
            }
        }
        bytes.take(login.heapBytes());
        byToken.put(login.token, login);
        enqueue(login);
        return login.token;
    }

    /** Frees some of the tokens that have expired. Apply agent only. */
    public void expire(long nowNanos) {
        for (int step = 0; step < EXPIRY_STEPS_MAX; step++) {
            if (byUse.isEmpty() || nowNanos - byUse.element().queuedNanos < ttlNanos) return;
            Login first = byUse.remove();
            if (isOver(first, nowNanos)) {
                drop(first);
            } else {
                enqueue(first);
            }
        }
    }

    private void enqueue(Login login) {
        login.queuedNanos = login.usedNanos;
        byUse.add(login);
    }

    /** The caller takes it from the queue. */
    private void drop(Login login) {
        byToken.remove(login.token);
        bytes.give(login.heapBytes());
    }

    private boolean isOver(Login login, long nowNanos) {
        return nowNanos - login.usedNanos >= ttlNanos;
    }

    void forget(Set<String> users) {
        if (!users.isEmpty()) forgetIf(login -> users.contains(login.user));
    }

    void forgetAll() {
        forgetIf(login -> true);
    }

    private void forgetIf(Predicate<Login> ends) {
        byUse.stream().filter(ends).forEach(this::drop);
        byUse.removeIf(ends);
    }

    /**
     * Returns the token's user and extends its lifetime, or returns null if the token is not valid on this member.
     * Thread-safe.
     */
    public @Nullable String userOf(String token, long nowNanos) {
        Login login = byToken.get(token);
        if (login == null || isOver(login, nowNanos)) return null;
        login.usedNanos = nowNanos;
        return login.user;
    }

    /**
     * The index of the entry that created a token. The token cannot be validated until this member has applied that
     * entry.
     *
     * @return -1 if the text is not a simple token
     */
    public static long indexOf(String token) {
        int dot = token.indexOf('.');
        if (dot < 0 || token.indexOf('.', dot + 1) >= 0) return -1;
        try {
            return Long.parseUnsignedLong(token, dot + 1, token.length(), 10);
        } catch (NumberFormatException noNumber) {
            return -1;
        }
    }
}
