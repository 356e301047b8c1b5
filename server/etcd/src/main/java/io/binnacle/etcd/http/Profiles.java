package io.binnacle.etcd.http;

import io.binnacle.base.Bytes;
import io.binnacle.io.Offload;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Metadata;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.ParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import javax.management.JMException;
import javax.management.ObjectName;
import jdk.jfr.Configuration;
import jdk.jfr.Recording;
import jdk.jfr.consumer.RecordingFile;

/**
 * Serves {@code /debug/pprof/}: the JVM counterparts of Go's profiles, under Go's names. Recordings run one at a time,
 * off the event loops. Safe to use from any event loop.
 */
public final class Profiles {

    /** The common path prefix. */
    static final String PREFIX = "/debug/pprof/";

    private static final long SECONDS_MAX = 300;
    private static final long RECORDING_BYTES_MAX = 64 << 20;
    /**
     * Events that expose environment variables and command lines, including those of other processes. Go's profiles
     * contain neither.
     */
    private static final Set<String> SECRET = Set.of(
            "jdk.InitialEnvironmentVariable",
            "jdk.InitialSystemProperty",
            "jdk.JVMInformation",
            "jdk.ProcessStart",
            "jdk.SystemProcess");
    /** Profile names and descriptions for the index page. */
    private static final List<Map.Entry<String, String>> INDEX = List.of(
            Map.entry("cmdline", "the command line"),
            Map.entry("goroutine", "the stacks of all platform threads"),
            Map.entry("heap", "instances and bytes by class, including unreachable objects"),
            Map.entry("profile", "CPU profile: a Java Flight Recorder recording (default ?seconds=30)"),
            Map.entry("threadcreate", "same as goroutine"),
            Map.entry("trace", "execution trace: a Java Flight Recorder recording (default ?seconds=1)"));

    private final List<String> commandLine;
    private final Offload offload;
    private final AtomicBoolean recording = new AtomicBoolean();

    public Profiles(List<String> commandLine, Offload offload) {
        this.commandLine = commandLine;
        this.offload = offload;
    }

    /** Handles a request; {@code name} is the path after the prefix. */
    void handle(HttpExchange exchange, String name) {
        switch (name) {
            case "" -> index(exchange);
            case "cmdline" -> PlainAnswers.text(exchange, 200, String.join("\0", commandLine));
            case "goroutine", "threadcreate" -> later(exchange, Profiles::threads);
            case "heap" -> later(exchange, Profiles::classes);
            case "profile" -> record(exchange, name, "profile", seconds(exchange, 30));
            case "trace" -> record(exchange, name, "default", seconds(exchange, 1));
            default -> {
                exchange.addToAnswer(Metadata.of("X-Go-Pprof", "1"));
                PlainAnswers.text(exchange, 404, "Unknown profile\n");
            }
        }
    }

    private static void index(HttpExchange exchange) {
        StringBuilder page = new StringBuilder(
                "<html><head><title>/debug/pprof/</title></head><body><h1>/debug/pprof/</h1><table>\n");
        for (Map.Entry<String, String> each : INDEX) {
            page.append("<tr><td><a href=\"")
                    .append(each.getKey())
                    .append("\">")
                    .append(each.getKey())
                    .append("</a></td><td>")
                    .append(each.getValue())
                    .append("</td></tr>\n");
        }
        exchange.start(
                200, Metadata.of("Content-Type", "text/html; charset=utf-8", "X-Content-Type-Options", "nosniff"));
        exchange.write(Bytes.utf8(page.append("</table></body></html>\n").toString()));
        exchange.end();
    }

    private void later(HttpExchange exchange, Supplier<String> text) {
        offload.run(exchange.loop().elsewhere(() -> {
            String made = text.get();
            exchange.loop().execute(() -> PlainAnswers.text(exchange, 200, made));
        }));
    }

    private static String threads() {
        StringBuilder dump = new StringBuilder();
        Thread.getAllStackTraces().forEach((thread, stack) -> {
            dump.append('"')
                    .append(thread.getName())
                    .append("\" ")
                    .append(thread.getState())
                    .append('\n');
            for (StackTraceElement frame : stack) {
                dump.append("\tat ").append(frame).append('\n');
            }
            dump.append('\n');
        });
        return dump.toString();
    }

    private static String classes() {
        try {
            Object[] arguments = {new String[] {"-all"}}; // avoids triggering a GC first
            return (String) ManagementFactory.getPlatformMBeanServer()
                    .invoke(
                            new ObjectName("com.sun.management:type=DiagnosticCommand"),
                            "gcClassHistogram",
                            arguments,
                            new String[] {String[].class.getName()});
        } catch (JMException missing) {
            return "not available on this JVM: " + missing.getMessage() + "\n";
        }
    }

    private static long seconds(HttpExchange exchange, long otherwise) {
        String query = exchange.query();
        for (String part : query == null ? new String[0] : query.split("&", -1)) {
            if (part.matches("seconds=[0-9]{1,9}")) {
                long given = Long.parseLong(part.substring("seconds=".length()));
                return given == 0 ? otherwise : Math.min(given, SECONDS_MAX);
            }
        }
        return otherwise;
    }

    private void record(HttpExchange exchange, String name, String settings, long seconds) {
        if (!recording.compareAndSet(false, true)) {
            PlainAnswers.text(exchange, 500, "Could not enable profiling: a recording is already in progress\n");
            return;
        }
        offload.run(exchange.loop().elsewhere(() -> {
            try {
                Recording made = new Recording(Configuration.getConfiguration(settings));
                made.setMaxSize(RECORDING_BYTES_MAX);
                made.start();
                exchange.loop().execute(() -> {
                    var _ = exchange.loop()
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
            byte[] bytes = withoutSecrets(made, name);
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

    /**
     * Disabling the secret events in this recording is not enough, because its file also contains events enabled by
     * other recordings in the process.
     */
    private static byte[] withoutSecrets(Recording made, String name) throws IOException {
        Path whole = Files.createTempFile("etcd-" + name, ".jfr");
        Path shown = Files.createTempFile("etcd-" + name, ".jfr");
        try {
            made.dump(whole);
            try (RecordingFile events = new RecordingFile(whole)) {
                events.write(
                        shown, event -> !SECRET.contains(event.getEventType().getName()));
            }
            return Files.readAllBytes(shown);
        } finally {
            Files.deleteIfExists(whole);
            Files.deleteIfExists(shown);
        }
    }

    private void failed(HttpExchange exchange, Exception why) {
        recording.set(false);
        exchange.loop()
                .execute(() ->
                        PlainAnswers.text(exchange, 500, "Could not enable profiling: " + why.getMessage() + "\n"));
    }
}
