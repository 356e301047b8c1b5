package io.binnacle.prove.permission;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.base.Seed;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.cluster.Cluster;
import io.binnacle.prove.process.ServerCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests each JWT algorithm in a cluster of one Binnacle member and one real etcd member. Each accepts the other's
 * tokens, and both reject tampered ones. {@code -Dtest.count=13} tests all algorithms; the default tests a subset.
 */
@Covers(seconds = 20, paths = "state/credentials/")
final class JwtIT {
    private static final List<String> ALGORITHMS = List.of(
            "ES256", "EdDSA", "PS256", "HS512", "RS256", "HS384", "RS384", "RS512", "PS384", "PS512", "ES384", "ES512",
            "HS256");
    private static final int COUNT = Seed.count(4);

    @LongTest
    @Test
    void membersTakeEachOthersTokens(@TempDir Path temp) throws Exception {
        List<ServerCommand> commands = List.of(Needs.ourServer(), Needs.etcd37().server());
        for (String algorithm : ALGORITHMS.subList(0, Math.min(COUNT, ALGORITHMS.size()))) {
            Path directory = Files.createDirectory(temp.resolve(algorithm));
            try (Cluster cluster = Cluster.found(
                    directory,
                    commands,
                    List.of("--auth-token=" + tokenFlag(algorithm, directory), "--bcrypt-cost=4"))) {
                cluster.awaitLeader();
                cluster.client(0).requireLogins("p");
                for (int maker = 0; maker < 2; maker++) {
                    String token = login(cluster, maker);
                    for (int taker = 0; taker < 2; taker++) {
                        String what = algorithm + " of " + commands.get(maker).name() + " at "
                                + commands.get(taker).name();
                        assertThat(put(cluster, taker, token)).as(what).isEqualTo("OK");
                        assertThat(put(cluster, taker, tampered(token)))
                                .as(what)
                                .isEqualTo("16 etcdserver: invalid auth token");
                    }
                    String header = new String(
                            Base64.getUrlDecoder().decode(token.substring(0, token.indexOf('.'))),
                            StandardCharsets.UTF_8);
                    assertThat(header).contains("\"alg\":\"" + algorithm + "\"");
                }
            }
        }
        System.out.println(
                "algorithms of web tokens: " + Math.min(COUNT, ALGORITHMS.size()) + " of " + ALGORITHMS.size());
    }

    private static String tokenFlag(String algorithm, Path directory) throws GeneralSecurityException, IOException {
        Path secret = directory.resolve("private.pem");
        if (algorithm.startsWith("HS")) {
            Files.writeString(secret, "a secret of some length that both know, and nobody else: 0123456789abcdef");
            return "jwt,priv-key=" + secret + ",sign-method=" + algorithm + ",ttl=10m";
        }
        KeyPair pair = pair(algorithm);
        Files.writeString(secret, pem("PRIVATE KEY", pair.getPrivate().getEncoded()));
        Path open = Files.writeString(
                directory.resolve("public.pem"),
                pem("PUBLIC KEY", pair.getPublic().getEncoded()));
        return "jwt,pub-key=" + open + ",priv-key=" + secret + ",sign-method=" + algorithm + ",ttl=10m";
    }

    private static KeyPair pair(String algorithm) throws GeneralSecurityException {
        if (algorithm.equals("EdDSA")) {
            return KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
        }
        if (!algorithm.startsWith("ES")) {
            KeyPairGenerator rsa = KeyPairGenerator.getInstance("RSA");
            rsa.initialize(2048);
            return rsa.generateKeyPair();
        }
        KeyPairGenerator curve = KeyPairGenerator.getInstance("EC");
        curve.initialize(algorithm.equals("ES512") ? 521 : Integer.parseInt(algorithm.substring(2)));
        return curve.generateKeyPair();
    }

    private static String pem(String label, byte[] der) {
        String body = Base64.getMimeEncoder(64, "\n".getBytes(StandardCharsets.US_ASCII))
                .encodeToString(der);
        return "-----BEGIN " + label + "-----\n" + body + "\n-----END " + label + "-----\n";
    }

    private static String login(Cluster cluster, int member) {
        return cluster.client(member).authenticate("root", "p").orThrow().getToken();
    }

    private static String put(Cluster cluster, int member, String token) {
        try (EtcdClient client = new EtcdClient(cluster.address(member), token)) {
            return switch (client.put("k", "v")) {
                case CallResult.Done<?> _ -> "OK";
                case CallResult.Failed<?>(int code, String message) -> code + " " + message;
            };
        }
    }

    /** Changes one character in the signature. */
    private static String tampered(String token) {
        int at = token.length() - 10;
        return token.substring(0, at) + (token.charAt(at) == 'A' ? 'B' : 'A') + token.substring(at + 1);
    }
}
