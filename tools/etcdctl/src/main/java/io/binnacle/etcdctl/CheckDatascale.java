package io.binnacle.etcdctl;

import io.binnacle.base.url.ProxyRules;
import io.binnacle.base.url.ProxyRules.Forwarder;
import io.binnacle.client.Endpoint;
import io.binnacle.client.etcd.ClientConfig;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Invocation;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Locale;

/** {@code check datascale}: measures how much memory a member needs for a given number of keys. */
final class CheckDatascale {
    private static final int KEY_BYTES = 512;
    private static final int VALUE_BYTES = 512;
    private static final double MIB = 1024 * 1024;
    private static final String METRIC = "process_resident_memory_bytes";

    private record Workload(int keys, int clients) {}

    private CheckDatascale() {}

    static void run(Invocation call) throws CommandFailure, InterruptedException {
        Workload load = switch (call.flags().string("load")) {
            case "s", "small" -> new Workload(10_000, 50);
            case "m", "medium" -> new Workload(100_000, 200);
            case "l", "large" -> new Workload(1_000_000, 500);
            case "xl", "xLarge" -> new Workload(3_000_000, 1_000);
            default ->
                throw Exits.badFeature("unknown load option " + call.flags().string("load"));
        };
        String prefix = call.flags().string("prefix");
        try (Session session = Session.open(call)) {
            CheckLoad.checkUnused(session, prefix, "etcdctl del --prefix " + prefix);
            double before = resident(call, session.config(), "before");
            call.out()
                    .line("Start data scale check for work load [" + load.keys() + " key-value pairs, "
                            + (KEY_BYTES + VALUE_BYTES) + " bytes per key-value, " + load.clients()
                            + " concurrent clients].")
                    .flush();
            try (CheckLoad writes = new CheckLoad(session, prefix, load.clients())) {
                writes.run(0, Long.MAX_VALUE, load.keys(), KEY_BYTES, VALUE_BYTES);
                double after = resident(call, session.config(), "after");
                writes.cleanUp();
                if (writes.reportErrors()) throw CommandFailure.silent(Exits.ERROR);
                call.out()
                        .line("PASS: Approximate system memory used : "
                                + String.format(Locale.ROOT, "%.2f", (after - before) / MIB) + " MB.");
            }
        }
    }

    private static double resident(Invocation call, ClientConfig config, String when)
            throws CommandFailure, InterruptedException {
        try {
            return resident(call.console(), config);
        } catch (IOException e) {
            call.out()
                    .line(String.valueOf(e.getMessage()))
                    .line("FAIL: Could not read " + METRIC + " " + when + " the put operations.");
            throw CommandFailure.silent(Exits.ERROR);
        }
    }

    /** The first endpoint's resident memory in bytes, fetched with the same certificates as the other calls. */
    static double resident(Console console, ClientConfig config)
            throws IOException, CommandFailure, InterruptedException {
        Endpoint first = Endpoint.of(config.endpoints().getFirst());
        boolean secured = first.secured(config.tls().configured());
        String url = (secured ? "https://" : "http://") + first.target() + "/metrics";
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(5));
        if (secured) client.sslContext(Connector.context(config.tls(), console));
        Forwarder proxy = new ProxyRules(console.environment()).forMember(secured, first.host(), first.port());
        if (proxy != null) {
            client.proxy(ProxySelector.of(InetSocketAddress.createUnresolved(proxy.host(), proxy.port())));
        }
        try (HttpClient http = client.build()) {
            HttpRequest.Builder request =
                    HttpRequest.newBuilder(URI.create(url)).timeout(Duration.ofSeconds(10));
            if (proxy != null && proxy.authorization() != null) {
                request.header("Proxy-Authorization", proxy.authorization());
            }
            for (String line : http.send(request.build(), HttpResponse.BodyHandlers.ofString())
                    .body()
                    .split("\n", -1)) {
                if (line.startsWith(METRIC + " ")) {
                    return Double.parseDouble(
                            line.substring(METRIC.length() + 1).strip());
                }
            }
        } catch (IOException | IllegalArgumentException e) {
            throw new IOException("fetch error: http.Get(" + url + ") failed: " + e.getMessage(), e);
        }
        throw new IOException("no metric " + METRIC);
    }
}
