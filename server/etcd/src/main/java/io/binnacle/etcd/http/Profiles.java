package io.binnacle.etcd.http;

import io.binnacle.base.Bytes;
import io.binnacle.base.metrics.Profiler;
import io.binnacle.io.Offload;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.text.ParseException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import jdk.jfr.Recording;

/**
 * Serves {@code /debug/pprof/}: the JVM counterparts of Go's profiles, under Go's names. Recordings run one at a time,
 * off the event loops. Safe to use from any event loop.
 */
public final class Profiles {

    private static final String PREFIX = "/debug/pprof/";

    private final List<String> commandLine;
    private final Offload offload;
    private final AtomicBoolean recording = new AtomicBoolean();

    public Profiles(List<String> commandLine, Offload offload) {
        this.commandLine = commandLine;
        this.offload = offload;
    }

    /** These pages, for a port's handler. */
    public ClientHttp.Mount mount() {
        return new ClientHttp.Mount(PREFIX, (exchange, path) -> handle(exchange, path.substring(PREFIX.length())));
    }

    /** Handles a request; {@code name} is the path after the prefix. */
    void handle(HttpExchange exchange, String name) {
        switch (name) {
            case "" -> index(exchange);
            case "cmdline" -> PlainAnswers.text(exchange, 200, String.join("\0", commandLine));
            case "goroutine", "threadcreate" -> later(exchange, Profiler::threads);
            case "heap" -> later(exchange, Profiler::classes);
            case "profile" -> record(exchange, name, "profile", Profiler.seconds(exchange.query(), 30));
            case "trace" -> record(exchange, name, "default", Profiler.seconds(exchange.query(), 1));
            default -> {
                exchange.addToAnswer(Metadata.of("X-Go-Pprof", "1"));
                PlainAnswers.text(exchange, 404, "Unknown profile\n");
            }
        }
    }

    private static void index(HttpExchange exchange) {
        exchange.start(
                200, Metadata.of("Content-Type", "text/html; charset=utf-8", "X-Content-Type-Options", "nosniff"));
        exchange.write(Bytes.utf8(Profiler.index()));
        exchange.end();
    }

    private void later(HttpExchange exchange, Supplier<String> text) {
        offload.run(exchange.loop().elsewhere(() -> {
            String made = text.get();
            exchange.loop().execute(() -> PlainAnswers.text(exchange, 200, made));
        }));
    }

    private void record(HttpExchange exchange, String name, String settings, long seconds) {
        if (!recording.compareAndSet(false, true)) {
            PlainAnswers.text(exchange, 500, "Could not enable profiling: a recording is already in progress\n");
            return;
        }
        offload.run(exchange.loop().elsewhere(() -> {
            try {
                Recording made = Profiler.start(settings);
                exchange.loop().execute(() -> {
                    var unused = exchange.loop()
                            .schedule(
                                    () -> offload.run(exchange.loop().elsewhere(() -> finish(exchange, name, made))),
                                    TimeUnit.SECONDS.toNanos(seconds));
                });
            } catch (IOException | ParseException | IllegalStateException failed) {
                failed(exchange, failed);
            }
        }));
    }

    private void finish(HttpExchange exchange, String name, Recording made) {
        try (made) {
            made.stop();
            byte[] bytes = Profiler.withoutSecrets(made, name);
            recording.set(false);
            exchange.loop()
                    .execute(() -> exchange.respond(
                            200,
                            Metadata.of(
                                    "Content-Type",
                                    "application/octet-stream",
                                    "Content-Disposition",
                                    "attachment; filename=\"" + name + ".jfr\"",
                                    "X-Content-Type-Options",
                                    "nosniff"),
                            Bytes.of(bytes)));
        } catch (IOException failed) {
            failed(exchange, failed);
        }
    }

    private void failed(HttpExchange exchange, Exception why) {
        recording.set(false);
        exchange.loop()
                .execute(() ->
                        PlainAnswers.text(exchange, 500, "Could not enable profiling: " + why.getMessage() + "\n"));
    }
}
