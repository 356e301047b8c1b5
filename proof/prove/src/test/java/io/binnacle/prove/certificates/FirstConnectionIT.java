package io.binnacle.prove.certificates;

import static io.binnacle.prove.certificates.OpenSsl.P256;
import static io.binnacle.prove.certificates.Specimen.Verdict.GOOD;
import static io.binnacle.prove.certificates.Specimens.CA;
import static io.binnacle.prove.certificates.Specimens.HOST;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.Needs;
import io.binnacle.prove.certificates.OpenSsl.Issued;
import io.binnacle.prove.process.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unusual clients of a member whose own files are ordinary. */
final class FirstConnectionIT {

    @Test
    void everyKindOfKeyAndAnEmptySubjectAreAdmittedAtOnceByBoringSsl(@TempDir Path temp) throws Exception {
        OpenSsl openssl = new OpenSsl(temp);
        Issued root = openssl.issue("/CN=root", openssl.key(P256), null, CA, "");
        Issued own = openssl.issue("/CN=own", openssl.key(P256), root, HOST, "");
        SecureMember member =
                SecureMember.in(Specimens.of("own", GOOD, root, own).writeTo(temp.resolve("m")));
        Path client = temp.resolve("client");
        try (ServerProcess process = member.launch(Needs.ourServer())) {
            SecureMember.awaitServing(process);
            for (Issued each : List.of(
                    openssl.issue("/CN=P-521", openssl.key(Specimens.P521), root, HOST, ""),
                    openssl.issue("/CN=Ed25519", openssl.key("ED25519"), root, HOST, ""),
                    openssl.issue("/", openssl.key(P256), root, HOST, ""))) {
                Specimens.of("client", GOOD, root, each).writeTo(client);
                SecureMember.curl(client, member.clientPort(), "/version").output();
                SecureMember.curl(client, member.peerPort(), "/version", "--tls-max", "1.2")
                        .output();
            }

            Issued stranger = openssl.issue("/CN=stranger", openssl.key(P256), null, HOST, "");
            Specimens.of("stranger", GOOD, root, stranger).writeTo(client);
            assertThat(SecureMember.curl(client, member.peerPort(), "/version", "--tls-max", "1.2")
                            .stderr())
                    .as("an alert that the JDK cannot send")
                    .contains("unknown ca");
        }
    }
}
