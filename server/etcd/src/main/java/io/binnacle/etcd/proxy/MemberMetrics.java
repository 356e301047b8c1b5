package io.binnacle.etcd.proxy;

import io.binnacle.base.Bytes;
import io.binnacle.client.Endpoint;
import io.binnacle.etcd.http.PlainAnswers;
import io.binnacle.rpc.HttpClient;
import io.binnacle.rpc.HttpClientCall;
import io.binnacle.rpc.HttpClientReceiver;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.HttpHandler;
import io.binnacle.rpc.HttpTarget;
import io.binnacle.rpc.Metadata;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A proxy's {@code /metrics}: streams the metrics of any member that responds. Safe to use from any event loop. */
final class MemberMetrics implements HttpHandler {

    /** Tells a member that the page is not for the proxy itself, so that it names no keys. */
    private static final Metadata VIA = Metadata.of("Via", "1.1 grpc-proxy");

    private static final long CONNECT_NANOS_MAX = TimeUnit.SECONDS.toNanos(3);

    private final HttpClient client;
    private final List<HttpTarget> members;

    /** {@code secured} selects TLS for endpoints that do not specify a scheme. */
    MemberMetrics(HttpClient client, List<Endpoint> endpoints, boolean secured) {
        this.client = client;
        this.members = endpoints.stream()
                .filter(each -> !each.socketFile())
                .map(each -> new HttpTarget(each.secured(secured), each.host(), each.port()))
                .toList();
    }

    @Override
    public void handle(HttpExchange exchange) {
        List<HttpTarget> turn = new ArrayList<>(members);
        Collections.shuffle(turn);
        new Attempt(exchange, turn.iterator()).next();
    }

    /** Tries one request against each member in turn. Runs on the exchange's event loop. */
    private final class Attempt implements HttpClientReceiver {
        private final HttpExchange exchange;
        private final Iterator<HttpTarget> left;
        private @Nullable HttpClientCall call;
        private boolean begun;

        Attempt(HttpExchange exchange, Iterator<HttpTarget> left) {
            this.exchange = exchange;
            this.left = left;
            exchange.onClosed(this::abort);
            exchange.onWritable(() -> pause(false));
        }

        void next() {
            if (left.hasNext()) {
                call = client.open(exchange.loop(), left.next(), "GET", "/metrics", VIA, 0, CONNECT_NANOS_MAX, this);
            } else {
                PlainAnswers.text(exchange, 500, "Internal server error\n");
            }
        }

        private void abort() {
            if (call != null) call.abort();
        }

        private void pause(boolean paused) {
            if (call != null) call.pause(paused);
        }

        @Override
        public void head(int status, Metadata headers) {
            if (status != 200) {
                abort();
                next();
                return;
            }
            begun = true;
            exchange.start(200, Metadata.of("Content-Type", "text/plain; version=0.0.4"));
        }

        @Override
        public void chunk(Bytes bytes) {
            exchange.write(bytes);
            if (!exchange.writable()) pause(true);
        }

        @Override
        public void end() {
            exchange.end();
        }

        @Override
        public void failed(String why) {
            if (begun) {
                exchange.abort(); // the response is incomplete
            } else {
                next();
            }
        }
    }
}
