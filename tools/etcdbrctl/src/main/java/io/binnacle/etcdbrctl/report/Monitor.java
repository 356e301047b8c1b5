package io.binnacle.etcdbrctl.report;

import io.binnacle.base.text.ReportText;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.Invocation;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.web.Tls;
import io.binnacle.toolkit.web.WebClient;
import io.binnacle.toolkit.web.WebServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import org.jspecify.annotations.Nullable;

/** Receives what happens in a long-running command and passes it to the log, the metrics and the webhook. */
public final class Monitor implements AutoCloseable {
    private static final String WEBHOOK = "failure-webhook-url-file";
    private static final String ADDRESS = "metrics-address";

    private final Log log;
    private final BackupMetrics metrics = new BackupMetrics(InstantSource.system(), System::nanoTime);
    private final BlockingQueue<String> firstCrash = new ArrayBlockingQueue<>(1);

    // Set only while opening.
    private @Nullable Webhook webhook;
    private @Nullable WebServer server;

    private Monitor(Log log) {
        this.log = log;
    }

    public static Flag[] flags() {
        return new Flag[] {
            Flag.string(WEBHOOK, "file with a URL to which failures are posted as JSON"),
            Flag.string(ADDRESS, "HOST:PORT on which to serve /metrics over plain HTTP")
        };
    }

    /** Checks the webhook's URL and starts serving metrics, as far as the flags ask for them. */
    public static Monitor open(Invocation call) throws CommandFailure {
        Monitor monitor = new Monitor(Log.of(call));
        String given = call.flags().string(ADDRESS);
        InetSocketAddress address = given.isEmpty() ? null : WebServer.address(ADDRESS, given);
        try {
            if (!call.flags().string(WEBHOOK).isEmpty()) monitor.webhook = webhook(call);
            if (address != null) {
                monitor.server = WebServer.start(address, Map.of("/metrics", _ -> monitor.metrics.page()), monitor.log);
            }
            return monitor;
        } catch (IOException e) {
            monitor.close();
            throw Options.invalid(Log.describe(e));
        }
    }

    private static Webhook webhook(Invocation call) throws IOException {
        Path file = call.console().file(call.flags().string(WEBHOOK));
        Webhook.url(file);
        Map<String, String> environment = call.console().environment();
        String source = environment.containsKey("POD_NAME")
                ? environment.getOrDefault("POD_NAMESPACE", "") + "/" + environment.get("POD_NAME")
                : environment.getOrDefault("HOSTNAME", call.command().name());
        return new Webhook(file, source, new WebClient(Tls.SYSTEM, environment), InstantSource.system(), Log.of(call));
    }

    public Log log() {
        return log;
    }

    public BackupMetrics metrics() {
        return metrics;
    }

    /** Logs a failure, counts it and calls the webhook, without waiting for it. */
    public void failed(Failure kind, String message) {
        log.error(message);
        count(kind, message);
    }

    /** Like {@link #failed} without the log, for a failure that ends the command and is logged then. */
    public void count(Failure kind, String message) {
        metrics.add(Metric.ERRORS_TOTAL, 1, ReportText.of(kind));
        metrics.add(Metric.SNAPSHOTTER_FAILURE, 1, ReportText.of(kind));
        if (webhook != null) webhook.post(kind, message);
    }

    /** Reports that a bug ended a thread. The command must not go on without it, so {@link #awaitStop} fails. */
    public void crashed(String message, Throwable cause) {
        log.error(message, cause);
        var _ = firstCrash.offer(message);
    }

    /** Returns when the thread is interrupted, as it is by SIGTERM, with the interrupt cleared for the clean-up. */
    public void awaitStop() throws CommandFailure {
        try {
            throw CommandFailure.of(1, firstCrash.take());
        } catch (InterruptedException _) {
            log.info("Stopping");
        }
    }

    @Override
    public void close() {
        if (server != null) server.close();
        if (webhook != null) webhook.close();
    }
}
