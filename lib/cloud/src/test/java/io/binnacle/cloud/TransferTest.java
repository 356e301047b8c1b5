package io.binnacle.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Bytes;
import io.binnacle.cloud.bucket.Bucket;
import io.binnacle.cloud.bucket.Pages;
import io.binnacle.cloud.gcs.GcsBucket;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.BrokenTransfer;
import io.binnacle.cloud.http.Retries;
import io.binnacle.objects.BulkInput;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoreContract;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.SequenceInputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** What all providers share: timeouts, retries, resumed reads and proxies. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("slow")
final class TransferTest {
    @AutoClose
    private final StoreSetup setup;

    TransferTest(@TempDir Path folder) {
        setup = new StoreSetup(folder);
        setup.variables.putAll(Map.of("AZURE_STORAGE_ACCOUNT", "account", "AZURE_STORAGE_KEY", "AAAA"));
    }

    private ObjectStore open(Gateway gateway) throws IOException {
        return setup.open(Provider.ABS, gateway.url() + "/account", "p");
    }

    @Test
    void retriesEnd() throws IOException {
        Gateway gateway = setup.gateway((request, client) -> Gateway.reply(503, "busy"));
        assertThatThrownBy(() -> open(gateway).read("a", 0)).hasMessage("cannot read abs://bucket/p/a: HTTP 503 busy");
        assertThat(gateway.requests).hasSize(5);
    }

    @ParameterizedTest
    @EnumSource(names = {"ABS", "GCS", "SWIFT"})
    void aStoreThatAsksForAPauseGetsIt(Provider provider) throws IOException {
        List<Long> arrivalsNanos = new CopyOnWriteArrayList<>();
        Gateway gateway = setup.gateway((request, client) -> {
            arrivalsNanos.add(System.nanoTime());
            return arrivalsNanos.size() == 1
                    ? Gateway.reply(429, "", "Retry-After: 1")
                    : Gateway.reply(200, "x", Gateway.FROM_AZURE);
        });
        setup.keystone(gateway.url());
        assertThat(StoreContract.text(setup.open(provider, gateway.url() + "/account", "p"), "a"))
                .isEqualTo("x");
        assertThat(arrivalsNanos.get(1) - arrivalsNanos.get(0)).isGreaterThanOrEqualTo(1_000_000_000);
    }

    @ParameterizedTest
    @CsvSource({
        "503, 'Retry-After: Fri, 01 Jan 2100 00:00:00 GMT'",
        "503, x-ms-retry-after-ms: 86400000",
        "307, Location: /b"
    })
    void noClientIsAskedForALongPauseOrRedirected(int status, String header) throws IOException {
        Gateway gateway = setup.gateway((request, client) -> Gateway.reply(status, "", header));
        var response = setup.transport().send("GET", gateway.url(), Map.of(), Body.NONE);
        assertThat(response.header(header.substring(0, header.indexOf(':')))).isEmpty();
    }

    /** A store of Google's kind that gives these answers to the parts before the last, and then keeps them whole. */
    private boolean uploadToGoogle(List<String> ranges, byte[]... answers) throws IOException {
        Gateway gateway = setup.gateway((request, unused) -> {
            if (request.method().equals("POST"))
                return Gateway.reply(200, "", "Location: http://other.invalid/upload/1");
            ranges.add(request.header("Content-Range"));
            if (ranges.size() <= answers.length) return answers[ranges.size() - 1];
            return ranges.getLast().endsWith("*")
                    ? Gateway.reply(308, "", "Range: bytes=0-12582911")
                    : Gateway.reply(200, "{}");
        });
        return setup.open(Provider.GCS, gateway.url(), "p").create("a", out -> out.write(new byte[(12 << 20) + 1]));
    }

    @Test
    void aPartThatGoogleKeptOnlySomeOfIsRepeatedAndNeverPassedOver() throws IOException {
        List<String> ranges = new CopyOnWriteArrayList<>();
        assertThat(uploadToGoogle(ranges, Gateway.reply(308, ""), Gateway.reply(308, "", "Range: bytes=0-2582911")))
                .isTrue();
        String first = "bytes 0-12582911/*";
        assertThat(ranges).containsExactly(first, first, first, "bytes 12582912-12582912/12582913");

        ranges.clear();
        assertThatThrownBy(() -> uploadToGoogle(ranges, Gateway.reply(200, "{}")))
                .hasMessageEndingWith("kept only some of a part");
        assertThat(ranges).containsExactly(first);
    }

    @Test
    void googlesListingIsRepeatedWhenItBreaksOff() throws IOException {
        var count = new AtomicInteger();
        Gateway gateway = setup.gateway((request, unused) -> {
            byte[] whole = Gateway.reply(200, "{\"kind\":\"storage#objects\"}");
            return count.incrementAndGet() == 2 ? whole : Arrays.copyOf(whole, whole.length - 1);
        });
        ObjectStore store = setup.open(Provider.GCS, gateway.url(), "p");
        assertThat(store.list("", "")).isEmpty();
        assertThat(count).hasValue(2);
    }

    @Test
    void anUploadThatNobodyReadsTimesOut() throws Exception {
        setup.timeout = Duration.ofMillis(100);
        try (var deaf = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String url = "http://127.0.0.1:" + deaf.getLocalPort();
            assertThatThrownBy(() ->
                            setup.transport().send("PUT", url, Map.of(), Body.of(Bytes.of(new byte[12 << 20]))))
                    .isInstanceOf(BrokenTransfer.class)
                    .hasMessageEndingWith("no progress for 100ms");
        }
    }

    @Test
    void anInterruptEndsAStalledUpload() throws IOException {
        Thread writer = Thread.currentThread();
        Gateway gateway = setup.gateway((unused, client) -> {
            writer.interrupt();
            return Gateway.stall(client);
        });
        assertThatThrownBy(() -> open(gateway).create("a", out -> out.write(new byte[13 << 20])))
                .isInstanceOf(InterruptedIOException.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(gateway.requests).hasSize(1);
    }

    @Test
    void partsArriveInOrderAndAFailedOneIsNeverPassedOver() throws IOException {
        byte[] bytes = StoreContract.noise((24 << 20) + 1);
        var received = new ByteArrayOutputStream();
        Gateway gateway = setup.gateway((request, unused) -> {
            if (request.target().contains("blockid")) {
                received.write(request.body().array());
            }
            return Gateway.reply(201, "", Gateway.FROM_AZURE);
        });
        assertThat(open(gateway).create("a", out -> out.write(bytes))).isTrue();
        assertThat(Arrays.mismatch(received.toByteArray(), bytes)).isEqualTo(-1);

        Gateway full = setup.gateway((request, client) -> Gateway.reply(413, ""));
        ObjectStore.Content careless =
                out -> assertThatThrownBy(() -> out.write(bytes)).isInstanceOf(IOException.class);
        assertThatThrownBy(() -> open(full).create("a", careless)).hasMessageEndingWith("HTTP 413");
        assertThat(full.requests).hasSize(1);
    }

    /** Reads an object whose every transfer breaks after one byte. */
    private String readByteByByte(String text, Function<Integer, String> versionAt) throws IOException {
        ResumingInput.Source source = range -> {
            int offset = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
            InputStream in =
                    new SequenceInputStream(new ByteArrayInputStream(text.getBytes(UTF_8), offset, 1), new BulkInput() {
                        @Override
                        protected int readSome(byte[] into, int at, int length) throws IOException {
                            if (offset + 1 < text.length()) throw new BrokenTransfer("reset");
                            return -1;
                        }
                    });
            return Optional.of(new Bucket.Download(in, versionAt.apply(offset)));
        };
        try (var in = new ResumingInput(source, 0, new Retries(StoreSetup.PAUSE), new StoreCall("read", "a"))) {
            return new String(in.readAllBytes(), UTF_8);
        }
    }

    @Test
    void aReadResumesAsLongAsItAdvancesInTheSameObject() throws IOException {
        assertThat(readByteByByte("0123456789", unused -> "same")).isEqualTo("0123456789");
        assertThatThrownBy(() -> readByteByByte("0123456789", offset -> offset < 5 ? "old" : "new"))
                .hasMessageContaining("was replaced");
    }

    @ParameterizedTest
    @CsvSource({
        "200, Content-Length: 0, ignores the range",
        "206, Connection: close, without a length",
        "206, Content-Length: 9, cannot read"
    })
    void aDoubtfulDownloadFails(int status, String header, String error) throws IOException {
        Gateway gateway = setup.gateway((request, client) ->
                ("HTTP/1.1 " + status + " -\r\n" + header + "\r\n" + Gateway.FROM_AZURE + "\r\n\r\n").getBytes(UTF_8));
        assertThatThrownBy(() -> StoreContract.bytes(open(gateway), "a", 1)).hasMessageContaining(error);
    }

    @Test
    void aClosedDownloadIsNotResumed() throws IOException {
        Gateway gateway = setup.gateway((request, client) -> Gateway.reply(200, "x", Gateway.FROM_AZURE));
        InputStream in = open(gateway).read("a", 0);
        in.close();
        assertThatThrownBy(in::read).hasMessageEndingWith("the response is closed");
        assertThat(gateway.requests).hasSize(1);
    }

    @Test
    void googleIsGivenTheChecksumOfAllParts() throws IOException {
        Gateway gateway = setup.gateway((request, unused) ->
                Gateway.reply(200, "{}", "Location: http://other.invalid/upload/1", "Range: bytes=0-3"));
        Bucket.Upload upload = new GcsBucket(setup.access(Provider.GCS, gateway.url())).begin("a");
        upload.add(Bytes.utf8("1234"));
        assertThat(upload.complete(Bytes.utf8("56789"))).isTrue();
        assertThat(gateway.requests.getLast().header("X-Goog-Hash")).isEqualTo("crc32c=4waSgw=="); // e3069283
    }

    @Test
    void aListingThatRunsInACircleFails() {
        assertThatThrownBy(() -> Pages.readAll((marker, found) -> "again")).hasMessageContaining("does not end");
    }

    @Test
    void tlsIsTunnelledThroughAProxyWhosePasswordTheStoreNeverSees() throws Exception {
        Gateway server = setup.secureGateway((request, client) -> Gateway.reply(200, "x", Gateway.FROM_AZURE));
        Gateway proxy = setup.gateway((unused, client) -> {
            try (var upstream = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
                client.getOutputStream().write("HTTP/1.1 200 -\r\n\r\n".getBytes(UTF_8));
                Thread.startVirtualThread(
                        new FutureTask<>(() -> client.getInputStream().transferTo(upstream.getOutputStream())));
                upstream.getInputStream().transferTo(client.getOutputStream());
                return new byte[0];
            }
        });
        setup.variables.put("https_proxy", "user:p%40ss@127.0.0.1:" + proxy.port());
        assertThat(StoreContract.text(open(server), "a")).isEqualTo("x");
        assertThat(proxy.requests.getFirst().method()).isEqualTo("CONNECT");
        assertThat(server.requests.getFirst().headers()).doesNotContainKey("Proxy-Authorization");
    }
}
