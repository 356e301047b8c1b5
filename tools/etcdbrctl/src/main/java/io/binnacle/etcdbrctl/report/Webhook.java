package io.binnacle.etcdbrctl.report;

import io.binnacle.base.Bytes;
import io.binnacle.base.TextFile;
import io.binnacle.base.Threads;
import io.binnacle.base.json.JsonObject;
import io.binnacle.base.text.ReportText;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Posts failures to a URL, each class at most once in ten minutes. Callers never wait for it. Thread-safe. */
final class Webhook implements AutoCloseable {
    static final Duration QUIET = Duration.ofMinutes(10);

    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int ATTEMPTS_MAX = 3;

    private final Path urlFile;
    private final String source;
    private final InstantSource clock;
    private final Log log;
    private final WebClient client;
    /** Its queue holds a few calls at most, since all attempts for all classes take less than {@link #QUIET}. */
    private final ExecutorService sender;

    // Guarded by this.
    private final Map<Failure, Instant> posted = new EnumMap<>(Failure.class);

    /** The URL comes from a file because it is often a secret. It is read anew for each call. */
    Webhook(Path urlFile, String source, WebClient client, InstantSource clock, Log log) {
        this.urlFile = urlFile;
        this.source = source;
        this.client = client;
        this.clock = clock;
        this.log = log;
        this.sender = Executors.newSingleThreadExecutor(
                Threads.platform("webhook", log::error).daemon().factory());
    }

    static URI url(Path file) throws IOException {
        return WebClient.url(TextFile.read(file), "the URL in " + file);
    }

    synchronized void post(Failure kind, String message) {
        Instant now = clock.instant();
        // A clock that has stepped back must not lengthen the quiet.
        Duration since = Duration.between(posted.getOrDefault(kind, Instant.EPOCH), now);
        if (sender.isShutdown() || (posted.containsKey(kind) && since.abs().compareTo(QUIET) < 0)) return;
        posted.put(kind, now);
        JsonObject body = new JsonObject()
                .put("text", "etcdbrctl (" + source + "): " + message)
                .put("class", ReportText.of(kind))
                .put("source", source)
                .put("time", now.toString());
        sender.execute(() -> deliver(Bytes.utf8(body.toString())));
    }

    private void deliver(Bytes body) {
        for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
            try {
                Thread.sleep(Duration.ofMillis(500L * attempt * attempt));
                Response response =
                        client.send("POST", url(urlFile), Map.of("Content-Type", "application/json"), body, TIMEOUT);
                if (response.succeeded()) return;
                log.warn("the failure webhook responded with status " + response.status());
            } catch (IOException e) {
                log.warn("cannot call the failure webhook: " + Log.describe(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return;
            }
        }
    }

    /** Waits briefly for pending calls, one of which may tell why the program ends. */
    @Override
    public void close() {
        synchronized (this) {
            sender.shutdown();
        }
        try {
            if (!sender.awaitTermination(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)) {
                log.warn("gave up on the failure webhook");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            sender.shutdownNow();
            client.close();
        }
    }
}
