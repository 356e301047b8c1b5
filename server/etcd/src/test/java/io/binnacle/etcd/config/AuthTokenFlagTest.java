package io.binnacle.etcd.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.member.replication.startup.StartError;
import io.binnacle.member.state.credentials.TokenScheme;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code --auth-token} is parsed and validated as in etcd. */
@Covers(
        seconds = 20,
        paths = {"state/credentials/", "config/Auth"})
class AuthTokenFlagTest {

    @TempDir
    @SuppressWarnings("NullAway.Init") // set before each test
    private Path directory;

    private static TokenScheme read(String flag) throws StartError {
        return AuthTokenFlag.read(flag, new SplittableRandom(1));
    }

    @Test
    void theThreeKindsAreTold() throws Exception {
        Path secret = Files.writeString(directory.resolve("secret"), "x");

        assertThat(read("simple")).isInstanceOf(TokenScheme.Simple.class);
        assertThat(read("")).isInstanceOf(TokenScheme.None.class);
        assertThat(read("jwt,sign-method=HS512,ttl=1h,priv-key=" + secret)).isInstanceOf(TokenScheme.Jwt.class);
    }

    @Test
    void whatIsWrongIsSaidInEtcdsWords() {
        refused("nope", "auth: invalid auth options");
        refused("jwt", "auth: invalid auth options");
        refused("jwt,sign-method=XX", "auth: invalid auth options");
        refused("jwt,sign-method=HS256", "auth: missing key data");
        refused("jwt,sign-method=RS256", "auth: missing key data");
        refused("jwt,sign-method=RS256,priv-key=" + directory.resolve("none"), "auth: invalid auth options");
        refused("jwt,sign-method=HS256,ttl=abc", "auth: invalid auth options");
        refused("jwt,sign-method", "auth: invalid auth options");
    }

    private static void refused(String flag, String text) {
        assertThatThrownBy(() -> read(flag))
                .as(flag)
                .isInstanceOf(StartError.class)
                .hasMessage(text);
    }

    @LongTest
    @Test
    void aPrivateKeyAloneIsEnough() throws Exception {
        for (String algorithm : new String[] {"RS256", "PS384", "ES256", "ES384", "ES512", "EdDSA"}) {
            KeyPair pair = pair(algorithm);
            Path key = pem(algorithm + ".key", "PRIVATE KEY", pair.getPrivate().getEncoded());

            assertThat(read("jwt,sign-method=" + algorithm + ",priv-key=" + key))
                    .as(algorithm)
                    .isInstanceOf(TokenScheme.Jwt.class);
        }
    }

    @Test
    void aPublicKeyOfAnotherPairIsRefused() throws Exception {
        Path key = pem("own.key", "PRIVATE KEY", pair("ES256").getPrivate().getEncoded());
        Path other = pem("other.pub", "PUBLIC KEY", pair("ES256").getPublic().getEncoded());

        refused(
                "jwt,sign-method=ES256,priv-key=" + key + ",pub-key=" + other,
                "auth: public and private keys don't match");
    }

    private static KeyPair pair(String algorithm) throws Exception {
        if (algorithm.startsWith("Ed")) {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        }
        if (!algorithm.startsWith("ES")) {
            return KeyPairGenerator.getInstance("RSA").generateKeyPair();
        }
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        String bits = algorithm.equals("ES512") ? "521" : algorithm.substring(2);
        generator.initialize(new ECGenParameterSpec("secp" + bits + "r1"));
        return generator.generateKeyPair();
    }

    private Path pem(String name, String label, byte[] der) throws Exception {
        String body = Base64.getMimeEncoder().encodeToString(der);
        return Files.writeString(
                directory.resolve(name), "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n");
    }
}
