package io.binnacle.member.state.credentials;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.member.state.commands.Identity;
import java.nio.charset.StandardCharsets;
import java.security.InvalidKeyException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Test;

/** Signed tokens yield their claims, and are accepted only from the expected signer and while valid. */
@Covers(seconds = 15, paths = "state/credentials/")
class JwtTokensTest {

    private static final Identity ALICE = new Identity("alice", 7);
    private static final long TTL = TimeUnit.MINUTES.toNanos(5);
    private static final long NOW = 1_700_000_000_000L;

    private static JwtKey secret(String text) throws InvalidKeyException {
        SecretKeySpec key = new SecretKeySpec(text.getBytes(StandardCharsets.US_ASCII), "RAW");
        return new JwtKey("HS256", key, key);
    }

    @LongTest
    @Test
    void everyAlgorithmTakesItsOwnTokensAndNoChangedOnes() throws Exception {
        KeyPair rsa = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        KeyPair edwards = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        Map<String, String> curves = Map.of("ES256", "secp256r1", "ES384", "secp384r1", "ES512", "secp521r1");
        for (String algorithm : JwtKey.ALGORITHMS) {
            KeyPair pair = algorithm.equals("EdDSA") ? edwards : rsa;
            if (curves.containsKey(algorithm)) {
                KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
                generator.initialize(new ECGenParameterSpec(curves.get(algorithm)));
                pair = generator.generateKeyPair();
            }
            SecretKeySpec secret = new SecretKeySpec(new byte[] {1, 2, 3}, "RAW");
            JwtKey key = algorithm.startsWith("HS")
                    ? new JwtKey(algorithm, secret, secret)
                    : new JwtKey(algorithm, pair.getPrivate(), pair.getPublic());
            JwtTokens tokens = new JwtTokens(key, TTL);

            String token = tokens.sign(ALICE, NOW);

            assertThat(tokens.identify(token, NOW)).as(algorithm).isEqualTo(ALICE);
            String[] parts = token.split("\\.", -1);
            String claims = new String(Base64.getUrlDecoder().decode(parts[1]), StandardCharsets.UTF_8)
                    .replace("alice", "admin");
            String forged = parts[0] + "." + encoded(claims) + "." + parts[2];
            assertThat(tokens.identify(forged, NOW)).as(algorithm).isNull();
            assertThat(tokens.identify(token.substring(0, token.length() - 3), NOW))
                    .as(algorithm)
                    .isNull();
        }
    }

    @Test
    void aTokenEndsAtItsExpiry() throws Exception {
        JwtTokens tokens = new JwtTokens(secret("0123456789"), TTL);
        String token = tokens.sign(ALICE, NOW);

        assertThat(tokens.identify(token, NOW + 299_000)).isEqualTo(ALICE);
        assertThat(tokens.identify(token, NOW + 300_000)).isNull();
        assertThat(tokens.identify(token, NOW + 1))
                .as("a remembered token is judged anew")
                .isEqualTo(ALICE);
    }

    @Test
    void aTokenOfAnotherKeyOrAlgorithmIsNobodys() throws Exception {
        JwtTokens tokens = new JwtTokens(secret("0123456789"), TTL);
        String none = encoded("{\"alg\":\"none\"}");
        String token = tokens.sign(ALICE, NOW);

        assertThat(new JwtTokens(secret("9876543210"), TTL).identify(token, NOW))
                .isNull();
        assertThat(tokens.identify(none + token.substring(token.indexOf('.')), NOW))
                .isNull();
        assertThat(tokens.identify(none + token.substring(token.indexOf('.'), token.lastIndexOf('.') + 1), NOW))
                .isNull();
        for (String text : new String[] {"", ".", "..", "a.b.c", "a.b.c.d", "%%.%%.%%"}) {
            assertThat(tokens.identify(text, NOW)).as(text).isNull();
        }
    }

    /** The token is built by another implementation: a user's claims, signed with HMAC-SHA256 and the key "secret". */
    @Test
    void aTokenOfAnotherImplementationIsUnderstood() throws Exception {
        JwtTokens tokens = new JwtTokens(secret("secret"), TTL);
        String header = encoded("{\"typ\":\"JWT\",\"alg\":\"HS256\"}");
        String claims = encoded("{\"username\":\"bob\",\"revision\":3.0,\"other\":[1],\"nbf\":1699999999.5}");
        javax.crypto.Mac mac = javax.crypto.Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec("secret".getBytes(StandardCharsets.US_ASCII), "RAW"));
        byte[] signature = mac.doFinal((header + "." + claims).getBytes(StandardCharsets.US_ASCII));
        String token = header + "." + claims + "."
                + Base64.getUrlEncoder().withoutPadding().encodeToString(signature);

        assertThat(tokens.identify(token, NOW)).isEqualTo(new Identity("bob", 3));
        assertThat(tokens.identify(token, NOW - 1000)).as("not valid yet").isNull();
    }

    private static String encoded(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void keysThatDoNotBelongTogetherAreRefused() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
        KeyPair one = generator.generateKeyPair();
        KeyPair other = generator.generateKeyPair();

        assertThatThrownBy(() -> new JwtKey("EdDSA", one.getPrivate(), other.getPublic()))
                .isInstanceOf(InvalidKeyException.class)
                .hasMessageContaining("don't match");
        assertThatThrownBy(() -> new JwtKey("RS256", null, one.getPublic())).isInstanceOf(InvalidKeyException.class);
        assertThat(new JwtTokens(new JwtKey("EdDSA", null, one.getPublic()), TTL).verifiesOnly())
                .isTrue();
    }

    @Test
    void verifiedTokensAreCachedOnlyWithinTheirShare() throws Exception {
        JwtTokens tokens = new JwtTokens(secret("0123456789"), TTL, 50_000);
        for (int login = 0; login < 30; login++) {
            Identity who = new Identity(login + "n".repeat(5_000), 7);
            assertThat(tokens.identify(tokens.sign(who, NOW), NOW)).isEqualTo(who);
            assertThat(tokens.cached()).as("cached tokens").isBetween(1, 4);
        }
    }
}
