package io.binnacle.etcd.metrics;

import io.binnacle.base.Bytes;
import io.binnacle.io.Offload;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.netty.Gzip;
import java.nio.charset.StandardCharsets;
import java.util.function.Supplier;

/**
 * Serves {@code /metrics} in a format and encoding the client accepts. The page is large, so it is rendered off the
 * event loops to avoid delaying other requests. Safe to use from any event loop.
 *
 * @param series the text, regenerated for each request
 */
public record MetricsHttp(Supplier<String> series, Offload offload) implements HttpHandler {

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
        Bytes body = Bytes.of(form.delimited() ? MetricMessages.of(text) : text);
        return form.gzip() ? Gzip.compress(body) : body;
    }

    private static void answer(HttpExchange exchange, ScrapeForm form, Bytes page) {
        Metadata fields = Metadata.of("Content-Type", form.contentType());
        if (form.gzip()) fields = Metadata.of("Content-Encoding", "gzip").and(fields);
        exchange.start(200, fields); // no Content-Length, as in etcd
        exchange.write(page);
        exchange.end();
    }
}
