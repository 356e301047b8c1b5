package io.binnacle.member.service;

import io.binnacle.member.apply.AuthView;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.SimpleTokens;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** What a login gives and what a client shows for it: {@code --auth-token}. Safe for all threads. */
public sealed interface TokenScheme {

    /**
     * Who shows this token; null if it is not valid.
     *
     * @param nowNanos the monotonic clock
     * @param wallMillis the date
     */
    @Nullable
    Identity identify(String token, AuthView auth, long nowNanos, long wallMillis);

    /** The index of the entry that must be applied here before the token can be judged; 0 for none. */
    long waitsFor(String token);

    /** Random letters and the number of the login's entry; every member knows them, until it restarts. */
    final class Simple implements TokenScheme {
        private static final int LETTERS = 16;
        private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
        private final RandomGenerator random;

        /** Draws letters from a source that nobody can foretell. */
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

        /** The beginning of a new token; the entry's index completes it. Cannot be guessed. */
        String prefix() {
            StringBuilder letters = new StringBuilder(LETTERS);
            for (int at = 0; at < LETTERS; at++) letters.append(ALPHABET.charAt(random.nextInt(ALPHABET.length())));
            return letters.toString();
        }
    }

    /** No tokens at all: users can only be told by their certificates. */
    final class None implements TokenScheme {

        @Override
        public @Nullable Identity identify(String token, AuthView auth, long nowNanos, long wallMillis) {
            return null;
        }

        @Override
        public long waitsFor(String token) {
            return 0;
        }
    }

    /** Signed by a key that members, or others, have ({@link JwtTokens}). */
    record Jwt(JwtTokens keys) implements TokenScheme {

        @Override
        public @Nullable Identity identify(String token, AuthView auth, long nowNanos, long wallMillis) {
            return keys.identify(token, wallMillis);
        }

        @Override
        public long waitsFor(String token) {
            return 0;
        }
    }
}
