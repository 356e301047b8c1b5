package io.binnacle.cloud.gcs;

import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.LowLevelHttpRequest;
import com.google.api.client.http.LowLevelHttpResponse;
import io.binnacle.base.Bytes;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.Response;
import io.binnacle.cloud.http.Transport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends the requests of Google's client through our transport. Their bodies are copied. Thread-safe. */
final class GoogleTransport extends HttpTransport {
    private final Transport transport;

    GoogleTransport(Transport transport) {
        this.transport = transport;
    }

    @Override
    protected LowLevelHttpRequest buildRequest(String method, String url) {
        Map<String, String> headers = new HashMap<>();
        return new LowLevelHttpRequest() {
            @Override
            public void addHeader(String name, String value) {
                headers.put(name, value);
            }

            @Override
            @SuppressWarnings("deprecation") // the client offers the body only as a type that it has deprecated
            public LowLevelHttpResponse execute() throws IOException {
                var body = new ByteArrayOutputStream();
                if (getStreamingContent() != null) getStreamingContent().writeTo(body);
                if (getContentType() != null) headers.put("Content-Type", getContentType());
                if (getContentEncoding() != null) headers.put("Content-Encoding", getContentEncoding());
                Response response = transport.send(method, url, headers, Body.of(Bytes.of(body.toByteArray())));
                // A redirect is thrown here, or the client would follow it.
                return new Received(response.status() < 400 ? response.accepted() : response);
            }
        };
    }

    private static final class Received extends LowLevelHttpResponse {
        private final Response response;
        private final List<String> names;

        Received(Response response) {
            this.response = response;
            this.names = List.copyOf(response.headers().map().keySet());
        }

        @Override
        public InputStream getContent() {
            return response.body();
        }

        @Override
        public @Nullable String getContentEncoding() {
            return response.headers().firstValue("Content-Encoding").orElse(null);
        }

        @Override
        public long getContentLength() {
            return response.headers().firstValueAsLong("Content-Length").orElse(-1);
        }

        @Override
        public @Nullable String getContentType() {
            return response.headers().firstValue("Content-Type").orElse(null);
        }

        @Override
        public String getStatusLine() {
            return "HTTP/1.1 " + response.status();
        }

        @Override
        public int getStatusCode() {
            return response.status();
        }

        @Override
        public String getReasonPhrase() {
            return "";
        }

        @Override
        public int getHeaderCount() {
            return names.size();
        }

        @Override
        public String getHeaderName(int index) {
            return names.get(index);
        }

        @Override
        public String getHeaderValue(int index) {
            return response.header(names.get(index));
        }

        @Override
        public void disconnect() throws IOException {
            response.body().close();
        }
    }
}
