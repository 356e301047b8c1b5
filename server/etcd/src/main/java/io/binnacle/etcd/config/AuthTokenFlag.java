package io.binnacle.etcd.config;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.GoNumbers.Malformed;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.state.credentials.JwtKey;
import io.binnacle.member.state.credentials.JwtTokens;
import io.binnacle.member.state.credentials.TokenScheme;
import io.binnacle.tls.CertifiedKey;
import io.binnacle.tls.PemFile;
import java.io.IOException;
import java.nio.file.Path;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Parses {@code --auth-token}: the token type and, for signed tokens, the keys. */
public final class AuthTokenFlag {

    private static final Logger LOG = LoggerFactory.getLogger(AuthTokenFlag.class);
    private static final String INVALID_OPTIONS = "auth: invalid auth options";
    private static final long JWT_TTL_NANOS = TimeUnit.MINUTES.toNanos(5);
    private static final Set<String> JWT_OPTIONS = Set.of("pub-key", "priv-key", "sign-method", "ttl");

    private AuthTokenFlag() {}

    /**
     * Returns the token scheme the flag selects.
     *
     * @param random source for random tokens; must be unpredictable
     * @throws StartError with etcd's message if the flag or its files are invalid
     */
    public static TokenScheme read(String flag, RandomGenerator random) throws StartError {
        List<String> words = List.of(flag.split(",", -1));
        return switch (words.getFirst()) {
            case "simple" -> new TokenScheme.Simple(random);
            case "jwt" -> new TokenScheme.Jwt(jwt(options(words)));
            case "" -> new TokenScheme.None();
            default -> {
                LOG.atWarn()
                        .addKeyValue("type", words.getFirst())
                        .addKeyValue("error", INVALID_OPTIONS)
                        .log("unknown token type");
                throw refused(INVALID_OPTIONS);
            }
        };
    }

    private static StartError refused(String text) {
        LOG.atWarn().addKeyValue("error", text).log("failed to create token provider");
        return new StartError(text);
    }

    /** Logs the specific problem; startup fails with the same message for any invalid option. */
    private static StartError invalid(String why) {
        LOG.atError().addKeyValue("error", why).log("problem loading JWT options");
        return refused(INVALID_OPTIONS);
    }

    private static Map<String, String> options(List<String> words) throws StartError {
        Map<String, String> options = new HashMap<>();
        for (String word : words.subList(1, words.size())) {
            String[] pair = word.split("=", -1);
            if (pair.length != 2 || options.put(pair[0], pair[1]) != null) throw refused(INVALID_OPTIONS);
        }
        return options;
    }

    private static JwtTokens jwt(Map<String, String> options) throws StartError {
        long ttlNanos = ttl(options.getOrDefault("ttl", ""));
        Bytes publicText = file(options.getOrDefault("pub-key", ""));
        Bytes privateText = file(options.getOrDefault("priv-key", ""));
        String method = options.getOrDefault("sign-method", "");
        if (!JwtKey.ALGORITHMS.contains(method)) throw invalid("auth: invalid auth signature method");
        List<String> unknown = new ArrayList<>(options.keySet());
        unknown.removeAll(JWT_OPTIONS);
        if (!unknown.isEmpty()) LOG.atWarn().addKeyValue("keys", unknown).log("unknown JWT options");
        try {
            return new JwtTokens(
                    method.startsWith("HS") ? secret(method, privateText) : pair(method, publicText, privateText),
                    ttlNanos);
        } catch (InvalidKeyException unusable) {
            throw refused(String.valueOf(unusable.getMessage()));
        }
    }

    private static long ttl(String word) throws StartError {
        if (word.isEmpty()) return JWT_TTL_NANOS;
        try {
            return GoDuration.parse(word);
        } catch (Malformed malformed) {
            throw invalid("time: invalid duration \"" + word + "\"");
        }
    }

    private static Bytes file(String name) throws StartError {
        if (name.isEmpty()) return Bytes.EMPTY;
        try {
            return CertifiedKey.read(Path.of(name));
        } catch (IOException unreadable) {
            throw invalid(String.valueOf(unreadable.getMessage()));
        }
    }

    private static JwtKey secret(String method, Bytes text) throws InvalidKeyException, StartError {
        if (text.isEmpty()) throw refused("auth: missing key data");
        SecretKeySpec secret = new SecretKeySpec(text.toByteArray(), "RAW");
        return new JwtKey(method, secret, secret);
    }

    private static JwtKey pair(String method, Bytes publicText, Bytes privateText)
            throws InvalidKeyException, StartError {
        if (publicText.isEmpty() && privateText.isEmpty()) throw refused("auth: missing key data");
        @Nullable PrivateKey signing = privateText.isEmpty() ? null : PemFile.privateKey(privateText);
        @Nullable PublicKey verifying = publicText.isEmpty() ? null : PemFile.publicKey(publicText);
        return new JwtKey(method, signing, verifying != null ? verifying : PublicHalf.of(Check.present(signing)));
    }
}
