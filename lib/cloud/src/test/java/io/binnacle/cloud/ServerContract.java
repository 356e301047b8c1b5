package io.binnacle.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cloud.http.Transport;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoreContract;
import java.io.IOException;
import java.net.URI;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What every provider's store does against a real server, also with a gateway that causes trouble between them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 15, unit = TimeUnit.MINUTES)
abstract class ServerContract extends StoreContract {
    StoreServer server;
    StoreSetup setup;
    Transport direct;
    private final Provider provider;
    String path;

    ServerContract(Provider provider, String path) {
        this.provider = provider;
        this.path = path;
    }

    abstract StoreServer start(Path folder) throws Exception;

    /** Sets up the credentials and creates the bucket. */
    abstract void prepare() throws Exception;

    /** Makes keys appear in the listing, in the quickest way that the server offers. */
    abstract void plant(List<String> keys) throws IOException;

    interface Planter {
        void plant(String key) throws IOException;
    }

    static void inParallel(List<String> keys, Planter planter) {
        try (var pool = new ForkJoinPool(8)) {
            pool.submit(() -> keys.parallelStream()
                            .forEach(key ->
                                    assertThatCode(() -> planter.plant(key)).doesNotThrowAnyException()))
                    .join();
        }
    }

    @BeforeAll
    void startServer(@TempDir Path folder) throws Exception {
        server = start(folder);
    }

    @AfterAll
    void stopServer() {
        server.close();
    }

    @BeforeEach
    void createBucket(@TempDir Path folder) throws Exception {
        setup = new StoreSetup(folder);
        setup.container = "bucket-" + UUID.randomUUID();
        direct = setup.transport();
        prepare();
    }

    @AfterEach
    void closeStores() throws IOException {
        setup.close();
    }

    @Override
    protected ObjectStore open(String prefix) throws IOException {
        return setup.open(provider, server.url() + path, prefix);
    }

    @Override
    protected int largeBytes() {
        return (24 << 20) + 1;
    }

    ObjectStore through(Gateway gateway) throws IOException {
        return setup.open(provider, gateway.url() + path, "p");
    }

    byte[] forward(Gateway.Request request) throws IOException {
        return request.forward(server.port);
    }

    static void assertWorks(ObjectStore store, int size) throws IOException {
        byte[] bytes = noise(size);
        assertThat(store.create("a", out -> out.write(bytes))).isTrue();
        assertThat(names(store, "", "")).containsExactly("a");
        assertHolds(store, "a", bytes);
        assertThat(store.delete("a")).isTrue();
        assertThat(store.list("", "")).isEmpty();
    }

    @Test
    void tenThousandObjectsAreListedInPages() throws IOException {
        List<String> names =
                IntStream.range(0, 10_000).mapToObj("v2/%05d"::formatted).toList();
        plant(names.stream().map("p/"::concat).toList());
        Gateway gateway = setup.gateway((request, unused) -> forward(request));
        assertThat(names(through(gateway), "v2/", "")).isEqualTo(names);
        assertThat(gateway.requests).hasSizeBetween(10, 12);
        assertThat(names(open("p"), "v2/", "v2/08499")).isEqualTo(names.subList(8500, 10_000));
    }

    @Test
    void whatIsStoredUnderALeadingSlashIsFoundWithAndWithoutIt() throws IOException {
        assertThat(put(open("/lead"), "v2/a", "x")).isTrue();
        for (String prefix : List.of("/lead", "lead")) {
            assertThat(names(open(prefix), "", "")).containsExactly("v2/a");
        }
    }

    @Test
    void everyThrottledRequestIsRepeated() throws IOException {
        var count = new AtomicInteger();
        ObjectStore store = through(setup.gateway((request, unused) -> switch (count.incrementAndGet() % 3) {
            case 1 -> Gateway.reply(429, "");
            case 2 -> Gateway.reply(503, "");
            default -> forward(request);
        }));
        assertWorks(store, 10);
        assertWorks(store, largeBytes());
        assertThat(count.get() % 3).isZero();
    }

    @Test
    void aStoreThatRejectsNewChecksumHeadersWorks() throws IOException {
        Pattern modern = Pattern.compile("(?i)x-amz-(sdk-)?checksum|x-amz-trailer|aws-chunked|STREAMING-|crc64");
        ObjectStore store = through(setup.gateway((request, unused) ->
                modern.matcher(request.headers().toString()).find() ? Gateway.reply(501, "") : forward(request)));
        assertWorks(store, 10);
        assertWorks(store, largeBytes());
        assertThat(setup.warnings).isEmpty();
    }

    @Test
    void aDownloadThatIsCutOrStallsGoesOnAtItsOffset() throws IOException {
        byte[] bytes = noise(1 << 20);
        open("p").create("a", out -> out.write(bytes));
        var broken = new AtomicInteger();
        setup.timeout = Duration.ofSeconds(2);
        Gateway gateway = setup.gateway((request, client) -> {
            byte[] response = forward(request);
            if (response.length < 300_000) return response;
            client.getOutputStream().write(response, 0, 250_000);
            return broken.incrementAndGet() == 1 ? Gateway.stall(client) : new byte[0];
        });
        assertHolds(through(gateway), "a", bytes);
        assertThat(broken).hasValueGreaterThanOrEqualTo(3);
    }

    @Test
    void aStoreThatFillsUpInTheMiddleOfAnObjectKeepsNothing() throws IOException {
        var parts = new AtomicInteger();
        ObjectStore store = through(
                setup.gateway((request, unused) -> request.body().length() > 1 << 20 && parts.incrementAndGet() > 1
                        ? Gateway.reply(507, "")
                        : forward(request)));
        assertThatThrownBy(() -> store.create("a", out -> out.write(new byte[largeBytes()])))
                .hasMessageStartingWith("cannot write " + store.location() + "/a: HTTP 507");
        assertThat(store.list("", "")).isEmpty();
    }

    @Test
    void anObjectStaysWholeIfTheResponseToItsCreationIsLost() throws IOException {
        ObjectStore observer = open("p");
        for (int size : new int[] {10, largeBytes()}) {
            var lost = new AtomicBoolean();
            ObjectStore store = through(setup.gateway((request, unused) -> {
                byte[] response = forward(request);
                return observer.list("", "").isEmpty() || lost.getAndSet(true) ? response : new byte[0];
            }));
            byte[] bytes = noise(size);
            store.create("a", out -> out.write(bytes));
            assertThat(lost).isTrue();
            assertHolds(observer, "a", bytes);
            observer.delete("a");
        }
    }

    @Test
    void aNameThatIsTakenDuringAnUploadIsNotOverwritten() throws IOException {
        ObjectStore store = open("p");
        byte[] rival = noise(largeBytes());
        boolean created = store.create("a", out -> {
            out.write(new byte[largeBytes()]);
            assertThat(store.create("a", other -> other.write(rival))).isTrue();
        });
        assertThat(created).isFalse();
        assertHolds(store, "a", rival);
    }

    @Test
    void aCertificateIsAcceptedOnlyWithItsAuthority() throws Exception {
        Gateway gateway = setup.secureGateway((request, unused) -> forward(request));
        ObjectStore trusting = through(gateway);
        setup.authorities = null;
        assertThatThrownBy(() -> through(gateway).list("", "")).hasMessageContaining("is not trusted");
        assertThat(gateway.requests).isEmpty();
        assertWorks(trusting, 10);
    }

    @Test
    void requestsGoThroughTheProxy() throws IOException {
        Gateway proxy = setup.gateway((request, unused) ->
                request.forward(URI.create(request.target()).getPort()));
        setup.variables.put("HTTP_PROXY", proxy.url());
        assertWorks(open("p"), 10);
        assertThat(proxy.requests).anyMatch(request -> request.method().equals("DELETE"));
    }

    @Test
    void aMissingBucketOrAnotherKindOfServerIsNotAnEmptyStore() throws IOException {
        for (String page : List.of("<html><body>Welcome</body></html>", "{}", "")) {
            ObjectStore store = through(setup.gateway((request, client) -> Gateway.reply(200, page)));
            assertThatThrownBy(() -> store.list("", ""), "the page '%s'", page).isInstanceOf(IOException.class);
        }
        setup.container = "missing";
        assertThatThrownBy(() -> open("p").list("", "")).hasMessageContaining("://missing/p/: HTTP 404");
    }

    /** The writers race for each of twenty names. */
    void assertEachRaceHasOneWinner(List<ObjectStore> writers) throws Exception {
        try (ExecutorService threads = Executors.newFixedThreadPool(writers.size())) {
            for (int race = 0; race < 20; race++) {
                String name = "race/" + race;
                var together = new CyclicBarrier(writers.size());
                List<Future<String>> results = new ArrayList<>();
                for (ObjectStore writer : writers) {
                    String text = "writer " + results.size();
                    results.add(threads.submit(() -> {
                        together.await(2, TimeUnit.MINUTES);
                        return put(writer, name, text) ? text : "";
                    }));
                }
                List<String> winners = new ArrayList<>();
                for (Future<String> result : results) winners.add(result.get());
                assertThat(winners)
                        .as(name)
                        .filteredOn(text -> !text.isEmpty())
                        .containsExactly(text(writers.getFirst(), name));
            }
        }
    }

    @Test
    void aDeniedDeletionIsNotTakenForRetention() throws IOException {
        put(open("p"), "a", "x");
        assertThatThrownBy(() -> deleteAnsweredWith(Gateway.reply(403, ""))).isInstanceOf(AccessDeniedException.class);
    }

    boolean deleteAnsweredWith(byte[] reply) throws IOException {
        return through(setup.gateway((request, unused) -> request.method().equals("DELETE") ? reply : forward(request)))
                .delete("a");
    }

    @Test
    void anObjectLargerThanTheHeapNeedsOnlyThisProvidersClient(@TempDir Path folder) throws Exception {
        Path log = folder.resolve("log");
        Path classes = folder.resolve("classes");
        var line = new ProcessBuilder(
                System.getProperty("java.home") + "/bin/java",
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xlog:class+load:file=" + classes,
                "-cp",
                System.getProperty("java.class.path"),
                LargeTransfer.class.getName(),
                provider.name(),
                server.url() + path,
                setup.container);
        line.environment().clear();
        line.environment().putAll(setup.variables);
        Process process = line.directory(setup.folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(process.waitFor()).as(Files.readString(log)).isZero();
        } finally {
            process.destroyForcibly();
        }
        String loaded = Files.readString(classes);
        assertThat(loaded.contains(" software.amazon.")).isEqualTo(provider == Provider.S3);
        assertThat(loaded.contains(" com.google.api.")).isEqualTo(provider == Provider.GCS);
        assertThat(loaded.contains(" com.azure.")).isEqualTo(provider == Provider.ABS);
    }
}
