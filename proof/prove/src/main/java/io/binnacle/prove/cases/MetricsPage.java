package io.binnacle.prove.cases;

import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;

/** Reads the information that a member exposes over HTTP. */
final class MetricsPage {
    private static final HttpClient CLIENT =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final String address;

    MetricsPage(String address) {
        this.address = address;
    }

    long watchers() {
        return get("/metrics")
                .lines()
                .filter(l -> l.startsWith("etcd_debugging_mvcc_watcher_total "))
                .mapToLong(l -> (long) Double.parseDouble(l.substring(l.indexOf(' ') + 1)))
                .findFirst()
                .orElse(0);
    }

    /** Whether the member reports cluster version 3.7. */
    boolean clusterVersionKnown() {
        return get("/version").contains("\"etcdcluster\":\"3.7");
    }

    private String get(String path) {
        try {
            HttpRequest request = HttpRequest.newBuilder(URI.create("http://" + address + path))
                    .timeout(Duration.ofSeconds(10))
                    .build();
            return CLIENT.send(request, HttpResponse.BodyHandlers.ofString()).body();
        } catch (IOException e) {
            return "";
        } catch (InterruptedException e) {
            throw Waiting.interrupted(e);
        }
    }
}
