package io.binnacle.member.state.credentials;

import io.binnacle.base.Bytes;
import io.binnacle.base.HeapShares;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.base.json.JsonObject;
import io.binnacle.member.state.commands.Identity;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * JSON web tokens (RFC 7519, compact form) with etcd's claims: {@code username}, the auth {@code revision} at the time
 * of issue, and {@code exp}. A token is verified by its signature alone, so it survives restarts. Its revision is also
 * checked, so it grants access to keys only until users or roles change. Thread-safe.
 */
public final class JwtTokens {

    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();
    private static final Base64.Decoder DECODER = Base64.getUrlDecoder();
    /** Size of the verified-token cache. Verification takes tens of microseconds, and every call carries a token. */
    private static final int CHECKED_MAX = 4096;
    /** The heap of a cached token without its characters and those of its user. */
    private static final int CHECKED_BYTES = 200;

    /** Maximum token length. */
    private static final int TOKEN_CHARS_MAX = 8192;

    private final JwtKey key;
    private final long ttlNanos;
    private final long checkedBytesMax;
    private final ConcurrentHashMap<String, Claims> checked = new ConcurrentHashMap<>();

    /** Guarded by this, as are the changes of that map. */
    private long checkedBytes;

    /** The claims of a verified token. Times are seconds since 1970, or infinite if absent. */
    private record Claims(Identity who, double notBefore, double expiry) {
        boolean holdAt(long wallMillis) {
            double now = wallMillis / 1000.0;
            return now < expiry && now >= notBefore;
        }
    }

    /** Signs and verifies tokens with the key. New tokens expire after {@code ttlNanos}. */
    public JwtTokens(JwtKey key, long ttlNanos) {
        this(key, ttlNanos, HeapShares.PROCESS.tokenBytes());
    }

    JwtTokens(JwtKey key, long ttlNanos, long checkedBytesMax) {
        this.checkedBytesMax = checkedBytesMax;
        this.key = key;
        this.ttlNanos = ttlNanos;
    }

    /** Whether only the public key is available, so that this member cannot issue tokens. */
    public boolean verifiesOnly() {
        return key.verifiesOnly();
    }

    /** Issues a token. Signing takes up to a millisecond. */
    public String sign(Identity who, long wallMillis) {
        JsonObject header = new JsonObject().put("alg", key.algorithm()).put("typ", "JWT");
        JsonObject claims = new JsonObject()
                .put("exp", Math.floorDiv(wallMillis + TimeUnit.NANOSECONDS.toMillis(ttlNanos), 1000L))
                .put("revision", who.authRevision())
                .put("username", who.user());
        String signed = encoded(header) + "." + encoded(claims);
        return signed + "." + ENCODER.encodeToString(key.sign(signed.getBytes(StandardCharsets.US_ASCII)));
    }

    private static String encoded(JsonObject json) {
        return ENCODER.encodeToString(json.toString().getBytes(StandardCharsets.UTF_8));
    }

    /**
     * The token's identity; null if the token is malformed, uses another algorithm, is not signed by the key or is
     * outside its validity period.
     */
    @Nullable
    Identity identify(String token, long wallMillis) {
        Claims claims = checked.get(token);
        if (claims == null) {
            claims = check(token);
            if (claims == null) return null;
            remember(token, claims);
        }
        return claims.holdAt(wallMillis) ? claims.who() : null;
    }

    /** A member has either these or simple tokens, so they take the same share. A full cache starts over. */
    private synchronized void remember(String token, Claims claims) {
        long bytes = CHECKED_BYTES
                + token.length()
                + (long) Character.BYTES * claims.who().user().length();
        if (checked.size() >= CHECKED_MAX || checkedBytes + bytes > checkedBytesMax) {
            checked.clear();
            checkedBytes = 0;
        }
        if (checked.put(token, claims) == null) checkedBytes += bytes;
    }

    /** The number of cached tokens. */
    int cached() {
        return checked.size();
    }

    private @Nullable Claims check(String token) {
        int first = token.indexOf('.');
        int second = token.indexOf('.', first + 1);
        if (first < 0 || second < 0 || token.indexOf('.', second + 1) >= 0 || token.length() > TOKEN_CHARS_MAX) {
            return null;
        }
        try {
            Json header = Json.parse(Bytes.of(DECODER.decode(token.substring(0, first))));
            // never let the token choose the algorithm
            if (!header.get("alg").text().equals(key.algorithm())) return null;
            byte[] signed = token.substring(0, second).getBytes(StandardCharsets.UTF_8);
            if (!key.verify(signed, DECODER.decode(token.substring(second + 1)))) return null;
            return claims(Json.parse(Bytes.of(DECODER.decode(token.substring(first + 1, second)))));
        } catch (BadJson | IllegalArgumentException noToken) {
            return null; // invalid JSON or base64
        }
    }

    private static @Nullable Claims claims(Json claims) {
        Json user = claims.get("username");
        Json revision = claims.get("revision");
        Double notBefore = seconds(claims.get("nbf"), Double.NEGATIVE_INFINITY);
        Double expiry = seconds(claims.get("exp"), Double.POSITIVE_INFINITY);
        if (user.kind() != Json.Kind.STRING
                || revision.kind() != Json.Kind.NUMBER
                || notBefore == null
                || expiry == null) {
            return null;
        }
        long authRevision = Double.valueOf(revision.text()).longValue(); // etcd also treats it as floating-point
        return new Claims(new Identity(user.text(), authRevision), notBefore, expiry);
    }

    /** Reads a time claim, using the default if it is absent. Returns null if it is not a number. */
    private static @Nullable Double seconds(Json time, double none) {
        return switch (time.kind()) {
            case ABSENT -> none;
            case NUMBER -> Double.valueOf(time.text());
            default -> null;
        };
    }
}
