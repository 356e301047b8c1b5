package io.binnacle.member.service;

import io.binnacle.base.Bytes;
import io.binnacle.base.GoJson;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.member.apply.Identity;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * JSON web tokens (RFC 7519, compact form) with the claims that etcd's carry: {@code username}, {@code revision} of
 * users and roles when the token was made, {@code exp}. A token is judged by its signature alone, so it outlives
 * restarts, and by its revision, so it serves for keys only until users or roles change. Safe for all threads.
 */
public final class JwtTokens {

    private static final Base64.Encoder ENCODER = Base64.getUrlEncoder().withoutPadding();
    private static final Base64.Decoder DECODER = Base64.getUrlDecoder();
    /**
     * Checked signatures that are remembered; a signature costs tens of microseconds, and tokens come with every call.
     */
    private static final int CHECKED_MAX = 4096;
    /** The longest token looked at. */
    private static final int TOKEN_CHARS_MAX = 8192;

    private final JwtKey key;
    private final long ttlNanos;
    private final ConcurrentHashMap<String, Claims> checked = new ConcurrentHashMap<>();

    /** What a token with a good signature says; seconds since 1970, or the end of time. */
    private record Claims(Identity who, double notBefore, double expiry) {
        boolean holdAt(long wallMillis) {
            double now = wallMillis / 1000.0;
            return now < expiry && now >= notBefore;
        }
    }

    /** Tokens made and checked with a key; new ones live for {@code ttlNanos}. */
    public JwtTokens(JwtKey key, long ttlNanos) {
        this.key = key;
        this.ttlNanos = ttlNanos;
    }

    /** Whether there is only the public half of the key, so that no token can be made here. */
    boolean verifiesOnly() {
        return key.verifiesOnly();
    }

    /** A new token; takes up to a millisecond for the signature. */
    String sign(Identity who, long wallMillis) {
        String header = "{\"alg\":\"" + key.algorithm() + "\",\"typ\":\"JWT\"}";
        StringBuilder claims = new StringBuilder("{\"exp\":")
                .append(Math.floorDiv(wallMillis + TimeUnit.NANOSECONDS.toMillis(ttlNanos), 1000L))
                .append(",\"revision\":")
                .append(who.authRevision())
                .append(",\"username\":");
        String signed = encoded(header) + "."
                + encoded(GoJson.quote(claims, who.user()).append('}').toString());
        return signed + "." + ENCODER.encodeToString(key.sign(signed.getBytes(StandardCharsets.US_ASCII)));
    }

    private static String encoded(String json) {
        return ENCODER.encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    /** Who shows a token; null if it is not one, of another algorithm, not signed by the key, or out of date. */
    @Nullable
    Identity identify(String token, long wallMillis) {
        Claims claims = checked.get(token);
        if (claims == null) {
            claims = check(token);
            if (claims == null) return null;
            if (checked.size() >= CHECKED_MAX) checked.clear(); // filled by many logins: begin anew
            checked.put(token, claims);
        }
        return claims.holdAt(wallMillis) ? claims.who() : null;
    }

    private @Nullable Claims check(String token) {
        int first = token.indexOf('.');
        int second = token.indexOf('.', first + 1);
        if (first < 0 || second < 0 || token.indexOf('.', second + 1) >= 0 || token.length() > TOKEN_CHARS_MAX) {
            return null;
        }
        try {
            Json header = Json.parse(Bytes.of(DECODER.decode(token.substring(0, first))));
            // never the one that the token would like
            if (!header.get("alg").text().equals(key.algorithm())) return null;
            byte[] signed = token.substring(0, second).getBytes(StandardCharsets.UTF_8);
            if (!key.verify(signed, DECODER.decode(token.substring(second + 1)))) return null;
            return claims(Json.parse(Bytes.of(DECODER.decode(token.substring(first + 1, second)))));
        } catch (BadJson | IllegalArgumentException noToken) {
            return null; // neither JSON nor base64: nobody's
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
        long authRevision = Double.valueOf(revision.text()).longValue(); // etcd has it as a floating-point number, too
        return new Claims(new Identity(user.text(), authRevision), notBefore, expiry);
    }

    /** A time, or what stands for none; null if it is not a number. */
    private static @Nullable Double seconds(Json time, double none) {
        return switch (time.kind()) {
            case ABSENT -> none;
            case NUMBER -> Double.valueOf(time.text());
            default -> null;
        };
    }
}
