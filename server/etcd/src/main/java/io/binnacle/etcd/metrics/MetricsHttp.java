package io.binnacle.etcd.metrics;

import io.binnacle.base.Bytes;
import io.binnacle.io.Offload;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;
import java.util.zip.GZIPOutputStream;

/**
 * Serves {@code /metrics} in a format and encoding the client accepts. The page is large, so it is rendered off the
 * event loops to avoid delaying other requests. Safe to use from any event loop.
 */
public final class MetricsHttp implements HttpHandler {

    private final Supplier<String> series;
    private final Offload offload;

    /** Serves the supplied text, regenerated for each request. */
    public MetricsHttp(Supplier<String> series, Offload offload) {
        this.series = series;
        this.offload = offload;
    }

    @Override
    public void handle(HttpExchange exchange) {
        ScrapeForm form = ScrapeForm.of(exchange.headers());
        offload.run(exchange.loop().elsewhere(() -> {
            Bytes page = page(form);
            exchange.loop().execute(() -> answer(exchange, form, page));
        }));
    }

    private Bytes page(ScrapeForm form) {
        byte[] text = series.get().getBytes(StandardCharsets.UTF_8);
        byte[] body = form.delimited() ? MetricMessages.of(text) : text;
        return Bytes.of(form.gzip() ? zipped(body) : body);
    }

    private static void answer(HttpExchange exchange, ScrapeForm form, Bytes page) {
        Metadata fields = Metadata.of("Content-Type", form.contentType());
        if (form.gzip()) fields = Metadata.of("Content-Encoding", "gzip").and(fields);
        exchange.start(200, fields); // no Content-Length, as in etcd
        exchange.write(page);
        exchange.end();
    }

    private static byte[] zipped(byte[] body) {
        ByteArrayOutputStream zipped = new ByteArrayOutputStream(body.length / 8);
        try (GZIPOutputStream gzip = new GZIPOutputStream(zipped)) {
            gzip.write(body);
        } catch (IOException impossible) {
            throw new UncheckedIOException("in-memory write failed", impossible);
        }
        return zipped.toByteArray();
    }
}
