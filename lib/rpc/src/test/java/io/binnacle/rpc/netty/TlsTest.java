package io.binnacle.rpc.netty;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Skip;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.ManualLoop;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.TlsFixtures;
import io.binnacle.rpc.TlsSettings;
import io.binnacle.rpc.flow.Buffers;
import io.binnacle.rpc.flow.RequestBuffer;
import io.binnacle.tls.Authorities;
import io.binnacle.tls.CertificateMaker.Made;
import io.binnacle.tls.CertificateMaker.Subject;
import io.binnacle.tls.Der;
import io.binnacle.tls.HostNames;
import io.binnacle.tls.Trust;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.ssl.OpenSsl;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the JDK's client to check TLS behaviour against recordings of etcd. */
@Tag("slow")
class TlsTest {

    private static final List<String> BOTH = List.of("TLSv1.2", "TLSv1.3");
    private static final int BODY_BYTES = 300_000;
    private static final Subject ALICE =
            new Subject("", "alice", List.of("alice.example"), false, List.of(Subject.CLIENT));
    private final Made authority = make(new Subject("", "authority", List.of(), true, List.of()), null);
    private final Made stranger = make(new Subject("", "stranger", List.of(), true, List.of()), null);
    private final Path directory;

    private final LinkedBlockingQueue<String> refused = new LinkedBlockingQueue<>();

    @AutoClose
    private final TestServer server = new TestServer();

    TlsTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        certify("localhost");
    }

    private static Made make(Subject subject, @Nullable Made issuer) throws GeneralSecurityException {
        return TlsFixtures.certificate(subject, "secp256r1", issuer);
    }

    private Path file(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text);
    }

    private void certify(String host) throws Exception {
        Made own = make(new Subject("", "server", List.of(host), false, List.of(Subject.SERVER)), authority);
        TlsFixtures.write(own, directory, "server");
    }

    private TlsSettings settings(boolean requireClientCertificate, @Nullable Path revocations, List<String> hosts)
            throws Exception {
        return settings(requireClientCertificate, revocations, hosts, List.of(), BOTH, false);
    }

    private TlsSettings settings(
            boolean requireClientCertificate,
            @Nullable Path revocations,
            List<String> hosts,
            List<String> suites,
            List<String> versions,
            boolean plainToo)
            throws Exception {
        return new TlsSettings(
                directory.resolve("server.crt"),
                directory.resolve("server.key"),
                requireClientCertificate,
                Authorities.in(file("ca.crt", authority.certificatePem()), refused::add),
                revocations,
                hosts,
                List.of(),
                false,
                suites,
                versions,
                List.of("h2", "http/1.1"),
                plainToo);
    }

    private void serve(TlsSettings settings) throws Exception {
        HttpHandler answer = exchange -> {
            String text = (exchange.secure() ? "secure " : "plain ")
                    + exchange.peerCertificates().size();
            if (!exchange.method().equals("POST")) {
                exchange.respond(200, Metadata.of("X-Path", exchange.path()), Bytes.utf8(text));
            } else {
                exchange.readAll(
                        BODY_BYTES,
                        body -> exchange.respond(200, Metadata.EMPTY, body),
                        () -> exchange.respond(413, Metadata.EMPTY, Bytes.EMPTY));
            }
        };
        serve(settings, answer);
    }

    private void serve(TlsSettings settings, HttpHandler answer) throws Exception {
        server.serve(server.builder().http(answer), settings, refused::add);
    }

    /** Returns the response to an HTTP request over TLS, or the end of the client's error message. */
    private String ask(@Nullable Made client, String... versions) throws Exception {
        try (SSLSocket socket = connect(client)) {
            if (versions.length > 0) socket.setEnabledProtocols(versions);
            return ask(socket);
        } catch (IOException failed) {
            return String.valueOf(failed.getMessage());
        }
    }

    /**
     * Returns the alert a client receives after its part of the handshake, without sending anything that could race
     * with the alert.
     */
    private String complaint(@Nullable Made client, String... versions) throws Exception {
        try (SSLSocket socket = connect(client)) {
            socket.setSoTimeout(10_000);
            if (versions.length > 0) socket.setEnabledProtocols(versions);
            socket.startHandshake();
            return "read " + socket.getInputStream().read();
        } catch (IOException failed) {
            return String.valueOf(failed.getMessage());
        }
    }

    private static String ask(Socket socket) throws IOException {
        socket.setSoTimeout(10_000);
        socket.getOutputStream()
                .write("GET / HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
        String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);
        return answer.substring(answer.lastIndexOf('\n') + 1);
    }

    private SSLSocket connect(@Nullable Made client) throws Exception {
        return (SSLSocket)
                context(client).getSocketFactory().createSocket(InetAddress.getLoopbackAddress(), server.port());
    }

    private Socket plainSocket() throws IOException {
        Socket socket = server.own(new Socket(InetAddress.getLoopbackAddress(), server.port()));
        socket.setSoTimeout(10_000);
        return socket;
    }

    private SSLContext context(@Nullable Made client) throws Exception {
        return TlsFixtures.client(client, Trust.only(List.of(authority.certificate())));
    }

    private String refusal() throws InterruptedException {
        return String.valueOf(refused.poll(10, TimeUnit.SECONDS));
    }

    @Test
    void bothVersionsAreServedAndTheProtocolIsAgreedOn() throws Exception {
        serve(settings(false, null, List.of()));

        assertThat(ask(null, "TLSv1.3")).isEqualTo("secure 0");
        assertThat(ask(null, "TLSv1.2")).isEqualTo("secure 0");
        try (SSLSocket socket = offering("http/1.1", "h2")) {
            socket.startHandshake();
            assertThat(socket.getApplicationProtocol()).isEqualTo("h2");
        }
        assertThat(refused).isEmpty();
    }

    @Test
    void aClientWithAGoodCertificateIsServedAndKnown() throws Exception {
        serve(settings(true, null, List.of()));

        assertThat(ask(make(ALICE, authority))).isEqualTo("secure 1");
        assertThat(ask(make(ALICE, authority), "TLSv1.2")).isEqualTo("secure 1");
    }

    @Test
    void clientsWithoutAGoodCertificateGetTheAlertsOfGo() throws Exception {
        if (!OpenSsl.isAvailable()) throw Skip.absent("BoringSSL; the JDK's TLS sends other alerts");
        serve(settings(true, null, List.of()));

        assertThat(complaint(null, "TLSv1.3")).contains("certificate_required");
        assertThat(refusal()).isEqualTo("tls: client didn't provide a certificate");
        assertThat(complaint(null, "TLSv1.2")) // the client may still be writing when the alert arrives
                .containsAnyOf("handshake_failure", "Broken pipe", "Connection reset");
        assertThat(refusal()).isEqualTo("tls: client didn't provide a certificate");
        assertThat(complaint(make(ALICE, stranger))).contains("unknown_ca");
        assertThat(refusal())
                .isEqualTo("tls: failed to verify certificate: x509: certificate signed by unknown authority");
        assertThat(complaint(make(new Subject("", "x", List.of(), false, List.of(Subject.SERVER)), authority)))
                .contains("bad_certificate");
        assertThat(refusal())
                .isEqualTo("tls: failed to verify certificate: x509: certificate specifies an incompatible key usage");
    }

    @Test
    void onlyAllowedNamesAreServed() throws Exception {
        if (!OpenSsl.isAvailable()) throw Skip.absent("BoringSSL; the JDK's TLS sends other alerts");
        serve(settings(true, null, List.of("bob.example", "x")));

        assertThat(complaint(make(ALICE, authority))).contains("bad_certificate");
        assertThat(refusal()).isEqualTo("client certificate authentication failed");
        assertThat(ask(make(new Subject("", "bob", List.of("bob.example"), false, List.of(Subject.CLIENT)), authority)))
                .isEqualTo("secure 1");
    }

    @Test
    void aListThatCannotBeReadRefusesEveryClient() throws Exception {
        Path list = directory.resolve("revoked.crl");
        serve(settings(true, list, List.of()));

        assertThat(ask(make(ALICE, authority))).isNotEqualTo("secure 1");
        assertThat(refusal()).isEqualTo("open " + list + ": no such file or directory");
        Files.writeString(list, "-----BEGIN X509 CRL-----\n-----END X509 CRL-----\n");
        assertThat(ask(make(ALICE, authority))).isNotEqualTo("secure 1");
        assertThat(refusal()).isEqualTo("x509: malformed crl");
    }

    @Test
    void aNewCertificateNeedsNoRestartAndABrokenOneIsMendedWithoutOne() throws Exception {
        serve(settings(false, null, List.of()));
        assertThat(names()).containsExactly("localhost");

        certify("other.example");
        assertThat(names()).containsExactly("other.example");

        String good = Files.readString(directory.resolve("server.crt"));
        file("server.crt", "junk");
        assertThat(complaint(null)).contains("internal_error");
        assertThat(refusal()).isEqualTo("tls: failed to find any PEM data in certificate input");
        file("server.crt", good);
        assertThat(ask((Made) null)).isEqualTo("secure 0");
    }

    private List<String> names() throws Exception {
        try (SSLSocket socket = connect(null)) {
            socket.startHandshake();
            return HostNames.dnsNames((X509Certificate) socket.getSession().getPeerCertificates()[0]);
        }
    }

    @Test
    void requestsThatAreNotGrpcsAreServedOverHttp2() throws Exception {
        serve(settings(false, null, List.of()));
        URI address = URI.create("https://localhost:" + server.port() + "/some/path?query");
        String body = "x".repeat(BODY_BYTES);
        Function<String, HttpRequest> post = text -> HttpRequest.newBuilder(address)
                .POST(BodyPublishers.ofString(text))
                .build();

        try (HttpClient client =
                HttpClient.newBuilder().sslContext(context(null)).build()) {
            var got = client.send(HttpRequest.newBuilder(address).build(), BodyHandlers.ofString());
            var echoed = client.send(post.apply(body), BodyHandlers.ofString());
            var tooLong = client.send(post.apply(body + "x"), BodyHandlers.ofString());

            assertThat(got.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(got.body()).isEqualTo("secure 0");
            assertThat(got.headers().firstValue("x-path")).contains("/some/path");
            assertThat(echoed.version()).isEqualTo(HttpClient.Version.HTTP_2);
            assertThat(echoed.body()).isEqualTo(body);
            assertThat(tooLong.statusCode()).isEqualTo(413);
        }
    }

    private SSLSocket offering(String... protocols) throws Exception {
        SSLSocket socket = connect(null);
        SSLParameters offers = socket.getSSLParameters();
        offers.setApplicationProtocols(protocols);
        socket.setSSLParameters(offers);
        return socket;
    }

    private static void beginPost(RawClient client, int stream) throws IOException {
        byte[] head = RawClient.block(":method", "POST", ":scheme", "https", ":path", "/", "content-length", "100000");
        client.send(RawClient.HEADERS, RawClient.END_HEADERS, stream, head);
    }

    @Test
    void aHandlerThatAbortsItsExchangeIsToldThatItIsGone() throws Exception {
        LinkedBlockingQueue<String> told = new LinkedBlockingQueue<>();
        serve(settings(false, null, List.of()), exchange -> {
            exchange.onClosed(() -> told.add(exchange.method()));
            exchange.abort();
        });
        try (RawClient client = RawClient.open(offering("h2"))) {
            beginPost(client, 1);
            client.next(RawClient.RST_STREAM);
            assertThat(told.poll(10, TimeUnit.SECONDS)).as("over HTTP/2").isEqualTo("POST");
        }
        ask((Made) null);
        assertThat(told.poll(10, TimeUnit.SECONDS)).as("over HTTP/1").isEqualTo("GET");
    }

    @Test
    void aBodyThatWaitsForMemoryNarrowsTheWindowsOfItsConnectionUntilItHasEnded() throws Exception {
        Buffers clients = server.loops.memory().clients;
        new RequestBuffer(clients.new Ticker().open(() -> {})).reserve(Integer.MAX_VALUE, new ManualLoop(), () -> {});
        serve(settings(false, null, List.of()), exchange -> {
            exchange.onClosed(exchange::release);
            exchange.reserve(1 << 30, () -> {});
        });
        try (RawClient client = RawClient.open(offering("h2"))) {
            beginPost(client, 1);
            assertThat(client.next(RawClient.SETTINGS).payload()).containsExactly(0, 4, 0, 0, 8, 4);

            client.cancel(1);
            assertThat(client.next(RawClient.SETTINGS).payload()).containsExactly(0, 4, 0, 0, -1, -1);
        }
    }

    @Test
    void plainTextIsClosedWithoutAByte() throws Exception {
        serve(settings(false, null, List.of()));

        assertThat(ask(plainSocket())).isEmpty();
        assertThat(refusal()).isEqualTo("tls: first record does not look like a TLS handshake");
    }

    @Test
    void aPortForBothServesBoth() throws Exception {
        serve(settings(false, null, List.of(), List.of(), BOTH, true));

        assertThat(ask((Made) null)).isEqualTo("secure 0");
        assertThat(ask(plainSocket())).isEqualTo("plain 0");
    }

    @Test
    void onlyTheSuitesAndVersionsAskedForAreServed() throws Exception {
        serve(settings(
                false, null, List.of(), List.of("TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"), List.of("TLSv1.2"), false));

        try (SSLSocket socket = connect(null)) {
            socket.startHandshake();
            assertThat(socket.getSession().getCipherSuite()).isEqualTo("TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384");
        }
        assertThat(complaint(null, "TLSv1.3")).contains("protocol_version");
        assertThat(refusal()).isEqualTo("tls: client offered only unsupported versions: [304]");
    }

    /**
     * Writes a DER revocation list of these certificates' serial numbers. The issuer and dates are present only because
     * they are mandatory.
     */
    private Path revoking(X509Certificate... certificates) throws IOException {
        List<byte[]> revoked = new ArrayList<>();
        for (X509Certificate each : certificates) {
            revoked.add(
                    Der.of(Der.SEQUENCE, Der.integer(each.getSerialNumber()), Der.text(Der.UTC_TIME, "260101000000Z")));
        }
        byte[] algorithm = Der.of(Der.SEQUENCE, Der.oid("1.2.840.10045.4.3.2"));
        byte[] list = Der.of(
                Der.SEQUENCE,
                Der.integer(BigInteger.ONE),
                algorithm,
                authority.certificate().getSubjectX500Principal().getEncoded(),
                Der.text(Der.UTC_TIME, "260101000000Z"),
                Der.of(Der.SEQUENCE, revoked.toArray(byte[][]::new)));
        return Files.write(
                directory.resolve("revoked.crl"), Der.of(Der.SEQUENCE, list, algorithm, Der.bits(new byte[8])));
    }

    @Test
    void aClientIsRefusedOnceItsCertificateIsRevokedThoughItResumesAnOldSession() throws Exception {
        Made alice = make(ALICE, authority);
        Made other = make(ALICE, authority);
        serve(settings(true, revoking(other.certificate()), List.of()));
        for (String version : BOTH) {
            revoking(other.certificate());
            SSLContext context = context(alice); // caches its sessions
            assertThat(resumed(context, version)).as(version).isEqualTo("secure 1");
            assertThat(resumed(context, version)).as(version).isEqualTo("secure 1");

            revoking(alice.certificate());
            assertThat(resumed(context, version)).as(version).isNotEqualTo("secure 1");
            assertThat(refusal())
                    .as(version)
                    .startsWith("transport: certificate serial ")
                    .endsWith(" revoked");
        }
    }

    private String resumed(SSLContext context, String version) throws IOException {
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("localhost", server.port())) {
            socket.setEnabledProtocols(new String[] {version});
            return ask(socket);
        } catch (IOException refusal) {
            return String.valueOf(refusal.getMessage());
        }
    }

    @Test
    void aClientThatDoesNotEndItsHandshakeIsClosedAfterTenSeconds() throws Exception {
        TlsEncryption tls = new TlsEncryption(
                settings(false, null, List.of()), TestServer.NO_NAMES, (at, name, chain, why) -> refused.add(why));
        ServerMemory memory = ServerMemory.ofProcess();
        EmbeddedChannel channel = new EmbeddedChannel();
        channel.pipeline().addLast(new WriteGate(channel, memory, memory.clients.new Ticker()));
        channel.freezeTime();
        tls.encrypt(channel.pipeline());
        channel.writeInbound(Unpooled.wrappedBuffer(new byte[] {22, 3, 1})); // the beginning of a hello
        channel.advanceTimeBy(9, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        assertThat(channel.isOpen()).isTrue();

        channel.advanceTimeBy(2, TimeUnit.SECONDS);
        channel.runScheduledPendingTasks();
        assertThat(channel.isOpen()).isFalse();
    }

    @Test
    void aHelloInFragmentsIsReadAndNoPromisedLengthIsBelieved() throws Exception {
        serve(settings(false, null, List.of()));
        byte[] hello = hello();
        try (Socket socket = plainSocket()) {
            for (int at = 5; at < hello.length; at += 100) { // each piece in a record of its own
                int length = Math.min(100, hello.length - at);
                socket.getOutputStream().write(new byte[] {22, 3, 1, 0, (byte) length});
                socket.getOutputStream().write(hello, at, length);
            }
            assertThat(socket.getInputStream().read()).isEqualTo(22); // the server's hello
        }
        try (Socket socket = plainSocket()) {
            // a hello of 16 MiB
            socket.getOutputStream().write(new byte[] {22, 3, 1, 0, 4, 1, (byte) 0xff, (byte) 0xff, (byte) 0xff});
            socket.shutdownOutput();
            socket.getInputStream().readAllBytes(); // an alert, or nothing
        }
        assertThat(ask((Made) null)).isEqualTo("secure 0");
    }

    /** The ClientHello that the JDK's client sends. */
    private byte[] hello() throws Exception {
        SSLEngine engine = context(null).createSSLEngine();
        engine.setUseClientMode(true);
        ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(ByteBuffer.allocate(0), record);
        return Arrays.copyOf(record.array(), record.position());
    }
}
