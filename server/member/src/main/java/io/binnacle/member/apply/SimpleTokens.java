package io.binnacle.member.apply;

import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The login tokens valid on this member. Tokens are created when a login's entry is applied, so every member has the
 * same ones. They are kept only in memory and expire after going unused on this member for a while.
 *
 * <p>The apply agent creates and removes tokens; any thread may look up a token's user.
 */
public final class SimpleTokens {

    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(1);
    /**
     * Beyond this many tokens, an older one is evicted. Each costs a password check, so only an attack reaches this
     * limit.
     */
    private static final int LOGINS_MAX = 1 << 20;

    private static final class Login {
        private final String user;
        private volatile long usedNanos;

        Login(String user, long usedNanos) {
            this.user = user;
            this.usedNanos = usedNanos;
        }
    }

    private final ConcurrentHashMap<String, Login> byToken = new ConcurrentHashMap<>();
    private final long ttlNanos;
    /** Apply agent only. */
    private long sweptNanos;

    /** An unused token stays valid for {@code ttlNanos}. */
    SimpleTokens(long ttlNanos) {
        this.ttlNanos = ttlNanos;
    }

    String assign(String prefix, long index, String user, long nowNanos) {
        if (nowNanos - sweptNanos >= SWEEP_NANOS) sweep(nowNanos);
        Iterator<Map.Entry<String, Login>> any = byToken.entrySet().iterator();
        if (byToken.size() >= LOGINS_MAX && any.hasNext()) {
            any.next();
            any.remove();
        }
        String token = prefix + "." + index;
        byToken.put(token, new Login(user, nowNanos));
        return token;
    }

    private void sweep(long nowNanos) {
        sweptNanos = nowNanos;
        byToken.values().removeIf(login -> isOver(login, nowNanos));
    }

    private boolean isOver(Login login, long nowNanos) {
        return nowNanos - login.usedNanos >= ttlNanos;
    }

    void forget(Set<String> users) {
        if (!users.isEmpty()) byToken.values().removeIf(login -> users.contains(login.user));
    }

    void forgetAll() {
        byToken.clear();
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
