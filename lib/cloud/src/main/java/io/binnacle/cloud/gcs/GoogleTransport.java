package io.binnacle.cloud.gcs;

import com.google.api.client.http.ByteArrayContent;
import com.google.api.client.http.HttpTransport;
import com.google.api.client.http.LowLevelHttpRequest;
import com.google.api.client.http.LowLevelHttpResponse;
import io.binnacle.base.Bytes;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.BrokenTransfer;
import io.binnacle.cloud.http.Response;
import io.binnacle.cloud.http.Transport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends the requests of Google's client through our transport. Thread-safe. */
final class GoogleTransport extends HttpTransport {
    private final Transport transport;
    private final boolean streams;

    /** Unless it streams, it reads each response at once, so that the client repeats one that breaks off. */
    GoogleTransport(Transport transport, boolean streams) {
        this.transport = transport;
        this.streams = streams;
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
            public LowLevelHttpResponse execute() throws IOException {
                if (getContentType() != null) headers.put("Content-Type", getContentType());
                if (getContentEncoding() != null) headers.put("Content-Encoding", getContentEncoding());
                try {
                    Response response = transport.send(method, url, headers, body(this));
                    return received(streams ? response : response.buffered());
                } catch (BrokenTransfer e) {
                    throw e;
                } catch (IOException e) {
                    throw new UncheckedIOException(e); // the client repeats after any IOException
                }
            }
        };
    }

    @SuppressWarnings("deprecation") // the client offers the body only as a type that it has deprecated
    private static Body body(LowLevelHttpRequest request) throws IOException {
        var content = request.getStreamingContent();
        if (content instanceof ByteArrayContent part) return new Body(part.getLength(), part::getInputStream);
        var copy = new ByteArrayOutputStream();
        if (content != null) content.writeTo(copy);
        return Body.of(Bytes.of(copy.toByteArray()));
    }

    private static LowLevelHttpResponse received(Response response) {
        List<String> names = List.copyOf(response.headers().map().keySet());
        return new LowLevelHttpResponse() {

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
        };
    }
}
