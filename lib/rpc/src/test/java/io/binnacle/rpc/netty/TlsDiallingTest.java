package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.base.url.IpLiterals;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.TlsDialSettings;
import io.binnacle.rpc.TlsFixtures;
import io.binnacle.rpc.TlsSettings;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertificateMaker.Made;
import io.binnacle.tls.CertificateMaker.Subject;
import io.binnacle.tls.CertifiedKey;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * TLS between two of this module's servers: the dialler verifies the server's identity, the listener verifies the
 * client's address, and both report why verification failed.
 */
@Tag("slow")
class TlsDiallingTest {

    private static final List<String> BOTH = List.of("TLSv1.2", "TLSv1.3");
    private static final List<String> USAGES = List.of(Subject.SERVER, Subject.CLIENT);
    private static final long SECONDS_MAX = 20;

    private final Path directory;

    private final LinkedBlockingQueue<String> refused = new LinkedBlockingQueue<>();

    @AutoClose
    private final TestServer server = new TestServer();

    private final Made authority = make("authority", "secp256r1", List.of(), null);
    private final Made stranger = make("stranger", "secp256r1", List.of(), null);

    TlsDiallingTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        store("member", make("member", "secp256r1", List.of("127.0.0.1"), authority));
    }

    private static Made make(String name, String curve, List<String> hosts, @Nullable Made issuer) throws Exception {
        Subject subject = new Subject("", name, hosts, issuer == null, issuer == null ? List.of() : USAGES);
        return TlsFixtures.certificate(subject, curve, issuer);
    }

    private void store(String name, Made made) throws Exception {
        TlsFixtures.write(made, directory, name);
    }

    private Authorities trusting(Made made) throws Exception {
        Path file = Files.createTempFile(directory, "ca", ".crt");
        return Authorities.in(Files.writeString(file, made.certificatePem()), refused::add);
    }

    private int serve(String name, Authorities authorities, List<String> names) throws Exception {
        TlsSettings settings = new TlsSettings(
                directory.resolve(name + ".crt"),
                directory.resolve(name + ".key"),
                !authorities.named().isEmpty(),
                authorities,
                null,
                List.of(),
                names,
                true,
                List.of(),
                BOTH,
                List.of("h2"),
                false);
        HttpHandler counts = exchange -> exchange.respond(
                200, Metadata.EMPTY, Bytes.utf8(exchange.peerCertificates().size() + " shown"));
        return server.serve(server.builder().http(counts), settings, refused::add)
                .port();
    }

    private TlsDialSettings dialling(@Nullable String name, Made trusted, List<String> names) throws Exception {
        return dialling(name, trusting(trusted), false, names);
    }

    private TlsDialSettings dialling(
            @Nullable String name, Authorities trusted, boolean unchecked, List<String> names) {
        return new TlsDialSettings(
                name == null ? null : directory.resolve(name + ".crt"),
                name == null ? null : directory.resolve(name + ".key"),
                trusted,
                unchecked,
                List.of(),
                names,
                List.of(),
                BOTH);
    }

    /** Returns the response, or the error message if the request failed. */
    private String get(TlsDialSettings settings, int port) throws Exception {
        NettyHttpClient client = new NettyHttpClient(server.loops, new TlsDialling(settings));
        HttpTarget target = new HttpTarget(true, "127.0.0.1", port);
        Collected answer = new Collected();
        server.loops
                .at(0)
                .execute(() ->
                        answer.get(client, server.loops.at(0), target, "/", TimeUnit.SECONDS.toNanos(SECONDS_MAX)));
        answer.done.get(SECONDS_MAX, TimeUnit.SECONDS);
        return answer.failure.isEmpty() ? answer.body.toString(StandardCharsets.UTF_8) : answer.failure;
    }

    private String refusal() throws InterruptedException {
        return String.valueOf(refused.poll(SECONDS_MAX, TimeUnit.SECONDS));
    }

    @Test
    void membersThatKnowEachOtherSpeak() throws Exception {
        int port = serve("member", trusting(authority), List.of("member"));

        assertThat(get(dialling("member", authority, List.of("member")), port)).isEqualTo("1 shown");
        assertThat(refused).isEmpty();
    }

    @Test
    void aServerOfAnotherAuthorityNameOrAddressIsNotSpokenWith() throws Exception {
        int port = serve("member", Authorities.system(), List.of());

        assertThat(get(dialling(null, stranger, List.of()), port))
                .isEqualTo("tls: failed to verify certificate: x509: certificate signed by unknown authority");
        assertThat(refusal()).isEqualTo("remote error: tls: bad certificate");
        assertThat(get(dialling(null, authority, List.of("another")), port))
                .isEqualTo("client certificate authentication failed");
        store("member", make("member", "secp256r1", List.of("10.0.0.5", "::1"), authority));
        assertThat(get(dialling(null, authority, List.of()), port))
                .isEqualTo("tls: failed to verify certificate: x509: certificate is valid for 10.0.0.5, ::1, not"
                        + " 127.0.0.1");
    }

    @Test
    void aClientThatIsRefusedHearsGosWordsForTheAlert() throws Exception {
        int port = serve("member", trusting(authority), List.of());
        store("strange", make("member", "secp256r1", List.of(), stranger));

        assertThat(get(dialling("strange", authority, List.of()), port))
                .isEqualTo("remote error: tls: unknown certificate authority");
        assertThat(refusal()).endsWith("unknown authority");
        assertThat(get(dialling(null, authority, List.of()), port))
                .isEqualTo("remote error: tls: certificate required");
        assertThat(refusal()).isEqualTo("tls: client didn't provide a certificate");
    }

    @Test
    void aCertificateIsHeldAgainstTheAddressItComesFrom() throws Exception {
        int port = serve("member", trusting(authority), List.of());
        store("elsewhere", make("member", "secp256r1", List.of("10.0.0.5"), authority));
        store("named", make("member", "secp256r1", List.of("10.0.0.5", "localhost"), authority));
        store("free", make("member", "secp256r1", List.of(), authority));

        assertThat(get(dialling("elsewhere", authority, List.of()), port)).isEqualTo("EOF");
        assertThat(refusal()).isEqualTo("x509: certificate is valid for 10.0.0.5, not 127.0.0.1");
        assertThat(get(dialling("named", authority, List.of()), port)).isEqualTo("1 shown");
        assertThat(get(dialling("free", authority, List.of()), port)).isEqualTo("1 shown");
    }

    @Test
    void keysThatBoringSslDoesNotVerifyAreServedByTheJdk() throws Exception {
        Made long521 = make("authority", "secp521r1", List.of(), null);
        store("long", make("member", "secp521r1", List.of("127.0.0.1"), long521));
        int port = serve("long", trusting(long521), List.of());

        assertThat(get(dialling("long", long521, List.of()), port)).isEqualTo("1 shown");
        assertThat(get(dialling("long", Authorities.system(), true, List.of()), port))
                .isEqualTo("1 shown");
    }

    @Test
    void aServerWithAnUncommonKeyUnderACommonAuthorityIsReachedByTheFirstCall() throws Exception {
        store("long", make("member", "secp521r1", List.of("127.0.0.1"), authority));
        int port = serve("long", trusting(authority), List.of());

        assertThat(get(dialling("member", authority, List.of()), port)).isEqualTo("1 shown");
    }

    @Test
    void aPairThatIsReplacedOneByOneIsServedMeanwhile() throws Exception {
        int port = serve("member", Authorities.system(), List.of());
        assertThat(get(dialling(null, authority, List.of()), port)).isEqualTo("0 shown");
        Made next = make("next", "secp256r1", List.of("127.0.0.1"), authority);

        Files.writeString(directory.resolve("member.key"), next.keyPem());
        assertThat(get(dialling(null, authority, List.of("member")), port)).isEqualTo("0 shown");
        Files.writeString(directory.resolve("member.crt"), next.certificatePem());
        assertThat(get(dialling(null, authority, List.of("next")), port)).isEqualTo("0 shown");
        assertThat(refused).isEmpty();
    }

    @Test
    void filesThatCannotBeUsedAreNamedInGosWords() throws Exception {
        Path certificate = directory.resolve("member.crt");
        Path key = directory.resolve("member.key");
        store("other", make("other", "secp256r1", List.of(), authority));
        Path otherKey = directory.resolve("other.key");
        Path junk = Files.writeString(directory.resolve("junk"), "junk");

        assertThatThrownBy(() -> CertifiedKey.in(junk, key))
                .hasMessage("tls: failed to find any PEM data in certificate input");
        assertThatThrownBy(() -> CertifiedKey.in(certificate, junk))
                .hasMessage("tls: failed to find any PEM data in key input");
        assertThatThrownBy(() -> CertifiedKey.in(key, certificate))
                .hasMessage("tls: failed to find certificate PEM data in certificate "
                        + "input, but did find a private key; PEM inputs may have been switched");
        assertThatThrownBy(() -> CertifiedKey.in(certificate, certificate))
                .hasMessage("tls: found a certificate rather than a key in the PEM for the private key");
        assertThatThrownBy(() -> CertifiedKey.in(certificate, otherKey))
                .hasMessage("tls: private key does not match public key");
        assertThatThrownBy(() -> CertifiedKey.read(directory.resolve("none")))
                .hasMessage("open " + directory.resolve("none") + ": no such file or directory");
    }

    @Test
    void addressesAreWrittenAsGoDoes() throws Exception {
        for (String text : List.of(
                "::1", "fd00::5", "2001:db8::1:0:0:1", "1:2:3:4:5:6:7:8", "::", "10.0.0.5", "2001:db8:0:1:1:1:1:1")) {
            assertThat(IpLiterals.format(IpLiterals.parse(text))).isEqualTo(text);
        }
    }
}
