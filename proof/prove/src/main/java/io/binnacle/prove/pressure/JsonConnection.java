package io.binnacle.prove.pressure;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.Message;
import io.binnacle.prove.client.JsonMessages;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** The JDK's HTTP/1.1 client on the JSON gateway. It opens a connection for each call under way. */
final class JsonConnection implements Connection {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Map<String, String> PATHS = Map.of(
            "KV/Range", "/v3/kv/range", "KV/Put", "/v3/kv/put", "KV/Txn", "/v3/kv/txn", "Watch/Watch", "/v3/watch");

    private final String origin;
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .proxy(HttpClient.Builder.NO_PROXY)
            .build();

    JsonConnection(InetSocketAddress address) {
        origin = "http://" + address.getHostString() + ":" + address.getPort();
    }

    @Override
    public <T extends Message> Responses<T> call(String method, Message request, T prototype) {
        HttpRequest post = HttpRequest.newBuilder(URI.create(origin + PATHS.get(method)))
                .POST(HttpRequest.BodyPublishers.ofString(JsonMessages.text(request)))
                .build();
        return new Body<>(client.sendAsync(post, HttpResponse.BodyHandlers.ofInputStream()), prototype);
    }

    @Override
    public void close() {
        client.shutdownNow();
    }

    private static final class Body<T extends Message> implements Responses<T> {
        private final Future<HttpResponse<InputStream>> response;
        private final T prototype;
        private @Nullable MappingIterator<JsonNode> values;

        Body(Future<HttpResponse<InputStream>> response, T prototype) {
            this.response = response;
            this.prototype = prototype;
        }

        @Override
        public @Nullable T poll() throws IOException, InterruptedException {
            HttpResponse<InputStream> head;
            try {
                head = response.get();
            } catch (ExecutionException failed) {
                throw new IOException(failed.getMessage(), failed);
            }
            if (values == null) values = JSON.readerFor(JsonNode.class).readValues(head.body());
            if (!values.hasNextValue()) return null;
            JsonNode value = values.nextValue();
            if (head.statusCode() != 200 || value.has("error")) {
                Status.Code code =
                        Status.fromCodeValue(value.findPath("code").asInt()).getCode();
                throw Tally.failure(code, "HTTP " + head.statusCode() + ": " + value);
            }
            JsonNode fields = value.has("result") ? value.get("result") : value;
            Message message = JsonMessages.message(prototype.getDescriptorForType(), fields);
            return Connection.parse(prototype, message.toByteArray());
        }
    }
}
