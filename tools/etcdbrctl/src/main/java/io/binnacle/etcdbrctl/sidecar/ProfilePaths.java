package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.base.Bytes;
import io.binnacle.base.metrics.Profiler;
import io.binnacle.command.ShownLine;
import io.binnacle.toolkit.web.Request;
import io.binnacle.toolkit.web.Response;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.text.ParseException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import jdk.jfr.Recording;

/** {@code /debug/pprof/}, with one recording at a time. Thread-safe. */
final class ProfilePaths implements WebServer.Handler {
    static final String PREFIX = "/debug/pprof/";

    private final String commandLine;
    private final Semaphore recorder = new Semaphore(1);

    ProfilePaths(List<String> arguments) {
        commandLine = "etcdbrctl\0" + String.join("\0", ShownLine.of(arguments));
    }

    @Override
    public Response handle(Request request) throws IOException, InterruptedException {
        String query = request.target().getRawQuery();
        return switch (request.target().getRawPath().substring(PREFIX.length())) {
            case "" -> Response.of(200, "text/html; charset=utf-8", Profiler.index());
            case "cmdline" -> Response.text(200, commandLine);
            case "goroutine", "threadcreate" -> Response.text(200, Profiler.threads());
            case "heap" -> Response.text(200, Profiler.classes());
            case "profile" -> record("profile", Profiler.seconds(query, 30));
            case "trace" -> record("default", Profiler.seconds(query, 1));
            default -> Response.text(404, "Unknown profile\n").with("X-Go-Pprof", "1");
        };
    }

    private Response record(String settings, long seconds) throws IOException, InterruptedException {
        if (!recorder.tryAcquire()) return Response.text(500, "a recording is already in progress\n");
        try (Recording recording = Profiler.start(settings)) {
            Thread.sleep(Duration.ofSeconds(seconds));
            recording.stop();
            return new Response(
                    200,
                    Map.of("Content-Type", "application/octet-stream"),
                    Bytes.of(Profiler.withoutSecrets(recording, settings)));
        } catch (ParseException e) {
            throw new IOException("the JDK's settings for recordings are malformed", e);
        } finally {
            recorder.release();
        }
    }
}
