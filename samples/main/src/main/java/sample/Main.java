package sample;

import io.binnacle.embedded.EtcdCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Base64;

/**
 * Starts a member, writes a key, restarts it and reads the key. Uses etcd's JSON API, which needs no client library.
 */
public final class Main {

    private Main() {}

    /** Keeps the data in the given directory, or in memory without one. */
    public static void main(String[] args) throws IOException, InterruptedException {
        EtcdCluster.Builder builder = EtcdCluster.builder();
        if (args.length > 0) builder.withDataDirectory(Path.of(args[0]));

        try (EtcdCluster etcd = builder.start()) {
            URI endpoint = etcd.clientEndpoints().get(0);
            post(
                    endpoint.resolve("/v3/kv/put"),
                    "{\"key\":%s,\"value\":%s}".formatted(json("greeting"), json("hello")));

            etcd.restart();

            String found = post(endpoint.resolve("/v3/kv/range"), "{\"key\":%s}".formatted(json("greeting")));
            if (!found.contains(json("hello"))) throw new IllegalStateException("the greeting is missing: " + found);
            System.out.println(endpoint + " answered " + found);
        }
    }

    private static String post(URI uri, String body) throws IOException, InterruptedException {
        HttpClient http = HttpClient.newHttpClient();
        HttpRequest request = HttpRequest.newBuilder(uri)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() != 200) throw new IOException(uri + ": " + response.body());
        return response.body();
    }

    private static String json(String text) {
        return '"' + Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)) + '"';
    }
}
