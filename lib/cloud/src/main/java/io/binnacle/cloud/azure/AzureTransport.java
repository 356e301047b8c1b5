package io.binnacle.cloud.azure;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import io.binnacle.base.Bytes;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.Response;
import io.binnacle.cloud.http.Transport;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends the SDK's requests through our transport. Thread-safe. */
final class AzureTransport implements HttpClient {
    /** The context of a request whose response is an object's content. All other responses are read at once. */
    static final Context DOWNLOAD = new Context(AzureTransport.class, true);

    private final Transport transport;

    AzureTransport(Transport transport) {
        this.transport = transport;
    }

    @Override
    public Mono<HttpResponse> send(HttpRequest request) {
        return Mono.fromCallable(() -> sendSync(request, Context.NONE));
    }

    @Override
    public HttpResponse sendSync(HttpRequest request, Context context) {
        BinaryData data = request.getBodyAsBinaryData();
        Body body = Body.NONE;
        if (data != null) {
            body = data.getLength() == null
                    ? Body.of(Bytes.of(data.toBytes()))
                    : new Body(data.getLength(), data::toStream);
        }
        try {
            Response response = transport.send(
                    request.getHttpMethod().name(),
                    request.getUrl().toString(),
                    request.getHeaders().toMap(),
                    body);
            boolean download = context.getData(AzureTransport.class).isPresent() && response.status() < 300;
            return new Received(
                    request,
                    response,
                    download
                            ? BinaryData.fromStream(response.body())
                            : BinaryData.fromBytes(response.document().toByteArray()));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static final class Received extends HttpResponse {
        private final int status;
        private final HttpHeaders headers;
        private final BinaryData body;
        private final InputStream source;

        Received(HttpRequest request, Response response, BinaryData body) {
            super(request);
            this.status = response.status();
            this.headers = new HttpHeaders().setAll(response.headers().map());
            this.body = body;
            this.source = response.body();
        }

        @Override
        public void close() {
            try {
                source.close();
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public int getStatusCode() {
            return status;
        }

        @Override
        @Deprecated
        public @Nullable String getHeaderValue(String name) {
            return headers.getValue(name);
        }

        @Override
        public HttpHeaders getHeaders() {
            return headers;
        }

        @Override
        public BinaryData getBodyAsBinaryData() {
            return body;
        }

        @Override
        public Flux<ByteBuffer> getBody() {
            return body.toFluxByteBuffer();
        }

        @Override
        public Mono<byte[]> getBodyAsByteArray() {
            return Mono.fromCallable(body::toBytes);
        }

        @Override
        public Mono<String> getBodyAsString() {
            return getBodyAsString(UTF_8);
        }

        @Override
        public Mono<String> getBodyAsString(Charset charset) {
            return getBodyAsByteArray().map(bytes -> new String(bytes, charset));
        }
    }
}
