package io.binnacle.prove.certificates;

import static io.binnacle.prove.certificates.OpenSsl.P256;
import static io.binnacle.prove.certificates.Specimen.Verdict.GOOD;
import static io.binnacle.prove.certificates.Specimens.CA;
import static io.binnacle.prove.certificates.Specimens.HOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.certificates.OpenSsl.Issued;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ToolRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of key that etcd takes works on both ports, without a setting. */
@Covers(
        seconds = 45,
        paths = {"lib/tls/", "rpc/netty/Tls"})
final class KeyKindsIT {
    private static final String P384 = "EC -pkeyopt ec_paramgen_curve:P-384";
    private static final String RSA = "RSA -pkeyopt rsa_keygen_bits:2048";
    private static final String ED25519 = "ED25519";

    private final Path temp;
    private final OpenSsl openssl;

    KeyKindsIT(@TempDir Path temp) {
        this.temp = temp;
        this.openssl = new OpenSsl(temp);
    }

    private Issued authority(String key) {
        return openssl.issue("/CN=root", openssl.key(key), null, CA, "");
    }

    /** A folder with the files of a new holder. */
    private Path holder(Issued root, String key, String extensions) throws IOException {
        Issued leaf = openssl.issue("/CN=holder", openssl.key(key), root, HOST + extensions, "");
        return Specimens.of("holder", GOOD, root, leaf).writeTo(Files.createTempDirectory(temp, "h"));
    }

    @Test
    void anUnusualClientIsAdmittedAtItsSecondAttemptAndChangesNothingForOtherHosts() throws Exception {
        Issued root = authority(P256);
        SecureMember member = SecureMember.in(holder(root, P256, ""));
        try (ServerProcess process = member.launch(Needs.ourServer())) {
            SecureMember.awaitServing(process);
            int host = 1;
            for (Path client : List.of(
                    holder(root, Specimens.P521, ""),
                    holder(root, ED25519, ""),
                    holder(root, P256, "|keyUsage=keyAgreement"),
                    holder(root, RSA, "|keyUsage=keyEncipherment"))) {
                for (String version : List.of("1.2", "1.3")) {
                    String[] flags = {"--tls-max", version, "--interface", "127.0.0." + ++host};
                    SecureMember.admits(client, member.clientPort(), flags); // this attempt may fail
                    SecureMember.curl(client, member.clientPort(), "/version", flags)
                            .output();
                }
            }

            Path stranger = holder(authority(P256), P256, "");
            Files.writeString(stranger.resolve("ca.crt"), root.certificate());
            assertThat(SecureMember.curl(stranger, member.clientPort(), "/version", "--tls-max", "1.2")
                            .stderr())
                    .as("an alert that the JDK cannot send")
                    .contains("unknown ca");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {Specimens.P521, ED25519})
    void underAnAuthorityWithSuchAKeyItIsAdmittedAtOnce(String key) throws Exception {
        Issued root = authority(key);
        SecureMember member = SecureMember.in(holder(root, P256, ""));
        Path client = holder(root, key, "");
        try (ServerProcess process = member.launch(Needs.ourServer())) {
            SecureMember.awaitServing(process);
            SecureMember.curl(client, member.clientPort(), "/version").output();
            SecureMember.curl(client, member.peerPort(), "/version", "--tls-max", "1.2")
                    .output();
        }
    }

    /** In a cluster of two, a write needs the peer ports of both. First only etcd and its client have such a key. */
    @LongTest
    @ParameterizedTest
    @ValueSource(strings = {P256, P384, Specimens.P521, ED25519, RSA})
    void aMemberWorksWithEtcdAndItsClient(String key) throws Exception {
        Issued root = authority(P256);
        for (String ownKey : List.of(P256, key)) {
            SecureMember ours = SecureMember.in(holder(root, ownKey, ""));
            SecureMember etcd = SecureMember.in(holder(root, key, ""));
            String cluster = "--initial-cluster=ours=" + SecureMember.url(ours.peerPort()) + ",etcd="
                    + SecureMember.url(etcd.peerPort());
            try (ServerProcess first = ours.launch(Needs.ourServer(), "--name=ours", cluster);
                    ServerProcess second = etcd.launch(Needs.etcd37().server(), "--name=etcd", cluster)) {
                SecureMember.awaitServing(first);
                SecureMember.awaitServing(second);
                String[] put = ours.put(etcd.folder(), "30s").toArray(String[]::new);
                assertThat(ToolRun.of(List.of(Needs.etcd37().ctl()), put).output())
                        .isEqualTo("OK\n");
            }
        }
    }
}
