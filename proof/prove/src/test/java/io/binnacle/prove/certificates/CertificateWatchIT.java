package io.binnacle.prove.certificates;

import static io.binnacle.prove.certificates.OpenSsl.P256;
import static io.binnacle.prove.certificates.SecureMember.SOON;
import static io.binnacle.prove.certificates.Specimen.Verdict.GOOD;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.certificates.OpenSsl.Issued;
import io.binnacle.prove.process.CertificateFolder;
import io.binnacle.prove.process.ProxyProcess;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.Waiting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member and a proxy follow their certificate files, and say what is wrong with them. */
@LongTest
@Covers(seconds = 15, paths = "etcd/net/")
final class CertificateWatchIT {
    private static final String CA = "basicConstraints=CA:true";
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyyMMddHHmmss'Z'").withZone(ZoneOffset.UTC);

    private final Path temp;
    private final OpenSsl openssl;

    CertificateWatchIT(@TempDir Path temp) {
        this.temp = temp;
        this.openssl = new OpenSsl(temp);
    }

    private Issued root(String name, String options) {
        return openssl.issue("/CN=" + name, openssl.key(P256), null, CA, options);
    }

    private Specimen holder(Issued root, String options) {
        return Specimens.of(
                "holder", GOOD, root, openssl.issue("/O=holder", openssl.key(P256), root, Specimens.HOST, options));
    }

    /** Validity from so long ago until so long from now. */
    private static String valid(Duration since, Duration left) {
        Instant now = Instant.now();
        return "-startdate " + TIME.format(now.minus(since)) + " -enddate " + TIME.format(now.plus(left));
    }

    private static List<String> warnings(ServerProcess process, Path file) {
        return process.log().lines().stream()
                .filter(line -> line.contains("\"level\":\"warn\"") && line.contains("\"file\":\"" + file))
                .toList();
    }

    private static void awaitWarning(ServerProcess process, Path file, String words) {
        Waiting.until(words, SOON, () -> warnings(process, file).stream().anyMatch(line -> line.contains(words)));
    }

    @Test
    void expiryIsLoggedOnceAndExportedAtTheStartAndWhileRunning() throws Exception {
        Issued root = root("good", "");
        Path client = holder(root, "").writeTo(temp.resolve("client"));
        SecureMember member = SecureMember.in(holder(root, OpenSsl.EXPIRED).writeTo(temp.resolve("m")));
        Path own = member.folder().resolve("tls.crt");
        Path ca = member.folder().resolve("ca.crt");
        try (ServerProcess process = member.launch(Needs.ourServer())) {
            SecureMember.awaitServing(process);
            assertThat(warnings(process, own)).singleElement().asString().contains("has expired", "2021-01-01");

            Duration year = Duration.ofDays(365);
            Issued hourly = root("hourly", valid(Duration.ofHours(2), Duration.ofHours(1)));
            Issued aged = root("aged", valid(year.multipliedBy(9), Duration.ofDays(31)));
            Issued ending = root("ending", valid(year, Duration.ofSeconds(3)));
            Issued due = root("due", valid(year, Duration.ofDays(29)));
            Files.writeString(
                    ca,
                    root.certificate()
                            + hourly.certificate()
                            + aged.certificate()
                            + ending.certificate()
                            + due.certificate());
            awaitWarning(process, ca, "has expired");
            Files.writeString(ca, "junk");
            awaitWarning(process, ca, "holds no PEM certificate");

            assertThat(warnings(process, ca)).noneMatch(line -> line.matches(".*CN=(good|hourly|aged).*"));
            assertThat(warnings(process, ca))
                    .filteredOn(line -> line.contains("CN=due"))
                    .singleElement()
                    .asString()
                    .contains("expires soon");
            assertThat(warnings(process, own)).hasSize(1);
            assertThat(SecureMember.curl(client, member.clientPort(), "/metrics")
                            .output())
                    .contains(
                            "binnacle_certificate_not_after_seconds{file=\"" + own
                                    + "\",position=\"1\",subject=\"O=holder\",use=\"own\"} 1.6094592e+09\n",
                            "binnacle_certificate_not_before_seconds{file=\"" + ca
                                    + "\",position=\"5\",subject=\"CN=due\",use=\"ca\"} ",
                            "binnacle_ca_file_stale{file=\"" + ca + "\"} 1\n");
        }
    }

    @Test
    void theProxyTakesANewAuthorityForItsClientsAndForTheMembers() throws Exception {
        Issued old = root("old", "");
        Issued next = root("next", "");
        Path newcomer = holder(next, "").writeTo(temp.resolve("newcomer"));
        Path files = holder(old, "").writeTo(temp.resolve("proxy"));
        // The proxy's own certificate must lack a common name, but the CA in its chain may have one.
        Files.writeString(files.resolve("tls.crt"), old.certificate(), StandardOpenOption.APPEND);
        SecureMember member = SecureMember.in(holder(next, "").writeTo(temp.resolve("m")));
        String both = old.certificate() + next.certificate();
        Files.writeString(member.folder().resolve("ca.crt"), both);
        List<String> flags = new ArrayList<>(CertificateFolder.toolFlags(files, "tls"));
        flags.add("--cert-file=" + files.resolve("tls.crt"));
        flags.add("--key-file=" + files.resolve("tls.key"));
        flags.add("--trusted-ca-file=" + files.resolve("ca.crt"));
        String endpoint = SecureMember.url(member.clientPort());
        try (ServerProcess process = member.launch(Needs.ourServer());
                ProxyProcess proxy = ProxyProcess.start(Needs.ourServer(), endpoint, flags.toArray(String[]::new))) {
            int port = proxy.port();
            SecureMember.awaitServing(process);
            Waiting.until(
                    "the proxy serves",
                    SOON,
                    () -> SecureMember.curl(files, port, "/proxy/metrics").exit() == 0);
            for (String path : List.of("/health", "/metrics")) {
                assertThat(SecureMember.curl(files, port, path).stdout())
                        .doesNotContain("true", "etcd_server_has_leader");
            }
            assertThat(SecureMember.curl(newcomer, port, "/proxy/metrics").stdout())
                    .isEmpty();

            Files.writeString(files.resolve("ca.crt"), both);
            Waiting.untilText(
                    "true",
                    SOON,
                    () -> SecureMember.curl(newcomer, port, "/health").stdout());
            assertThat(SecureMember.curl(newcomer, port, "/metrics").output()).contains("etcd_server_has_leader");
            assertThat(SecureMember.curl(newcomer, port, "/proxy/metrics").output())
                    .contains("subject=\"CN=next\"");
        }
    }
}
