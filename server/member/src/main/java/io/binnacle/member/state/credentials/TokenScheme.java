package io.binnacle.member.state.credentials;

import io.binnacle.member.state.commands.AuthView;
import io.binnacle.member.state.commands.Identity;
import io.binnacle.member.state.commands.SimpleTokens;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The type of token issued at login and presented by clients, selected by {@code --auth-token}. Thread-safe. */
public sealed interface TokenScheme {

    /**
     * The token's identity; null if the token is invalid.
     *
     * @param nowNanos monotonic time
     * @param wallMillis wall-clock time
     */
    @Nullable
    Identity identify(String token, AuthView auth, long nowNanos, long wallMillis);

    /** The index that must be applied locally before the token can be validated; 0 for none. */
    default long waitsFor(String token) {
        return 0;
    }

    /** Tokens made of random letters and the login entry's index. Every member knows them until it restarts. */
    final class Simple implements TokenScheme {
        private static final int LETTERS = 16;
        private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
        private final RandomGenerator random;

        /** The random source must be unpredictable. */
        public Simple(RandomGenerator random) {
            this.random = random;
        }

        @Override
        public @Nullable Identity identify(String token, AuthView auth, long nowNanos, long wallMillis) {
            String user = auth.tokens().userOf(token, nowNanos);
            return user == null ? null : new Identity(user, auth.revision());
        }

        @Override
        public long waitsFor(String token) {
            return Math.max(0, SimpleTokens.indexOf(token));
        }

        /** Generates the unguessable prefix of a new token, to which the entry's index is appended. */
        public String prefix() {
            StringBuilder letters = new StringBuilder(LETTERS);
            for (int at = 0; at < LETTERS; at++) letters.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
            return letters.toString();
        }
    }

    /** No tokens: users can be identified only by their certificates. */
    record None() implements TokenScheme {

        @Override
        public @Nullable Identity identify(String token, AuthView auth, long nowNanos, long wallMillis) {
            return null;
        }
    }

    /** Tokens signed with a key held by the members or by an external issuer ({@link JwtTokens}). */
    record Jwt(JwtTokens keys) implements TokenScheme {

        @Override
        public @Nullable Identity identify(String token, AuthView auth, long nowNanos, long wallMillis) {
            return keys.identify(token, wallMillis);
        }
    }
}
