package io.binnacle.member.apply;

import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The logins that are valid on this member: tokens made where a login's entry is applied, so every member knows the
 * same ones. They are kept in memory only and end by themselves when nobody has used them here for a while.
 *
 * <p>The apply agent makes and drops them; any thread may ask who stands behind one.
 */
public final class SimpleTokens {

    private static final long TTL_DEFAULT_NANOS = TimeUnit.SECONDS.toNanos(300);
    private static final long SWEEP_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Beyond this many an older login ends early: each has cost a password check, so only an attack gets here. */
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
    private volatile long ttlNanos = TTL_DEFAULT_NANOS;
    /** Apply agent only. */
    private long sweptNanos;

    SimpleTokens() {}

    /** Sets how long a token lives without being used; before the agents run. */
    public void ttlNanos(long nanos) {
        ttlNanos = nanos;
    }

    /** Makes the token of a login. */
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

    /** Ends the logins of these users. */
    void forget(Set<String> users) {
        if (!users.isEmpty()) byToken.values().removeIf(login -> users.contains(login.user));
    }

    /** Ends all logins. */
    void forgetAll() {
        byToken.clear();
    }

    /** Who logged in with this token, which so lives on; null if it is not valid here. Any thread. */
    public @Nullable String userOf(String token, long nowNanos) {
        Login login = byToken.get(token);
        if (login == null || isOver(login, nowNanos)) return null;
        login.usedNanos = nowNanos;
        return login.user;
    }

    /**
     * The index of the entry that made a token: until that is applied here, nothing can be said of it.
     *
     * @return -1 if the text is not a token of this kind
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
