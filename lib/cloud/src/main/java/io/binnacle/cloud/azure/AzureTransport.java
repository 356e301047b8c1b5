package io.binnacle.cloud.azure;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.azure.core.http.HttpClient;
import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpRequest;
import com.azure.core.http.HttpResponse;
import com.azure.core.util.BinaryData;
import com.azure.core.util.Context;
import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.Response;
import io.binnacle.cloud.http.Transport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/** Sends the SDK's requests through our transport. Thread-safe. */
record AzureTransport(Transport transport) implements HttpClient {
    /** The context of a request whose response is an object's content. All other responses are read at once. */
    static final Context DOWNLOAD = new Context(AzureTransport.class, true);

    @Override
    public Mono<HttpResponse> send(HttpRequest request) {
        return Mono.fromCallable(() -> sendSync(request, Context.NONE));
    }

    @Override
    public HttpResponse sendSync(HttpRequest request, Context context) {
        BinaryData data = request.getBodyAsBinaryData();
        if (data != null && data.getLength() == null) data = BinaryData.fromBytes(data.toBytes());
        Body body = data == null ? Body.NONE : new Body(data.getLength(), data::toStream);
        try {
            String url = request.getUrl().toString();
            Response response = transport.send(
                    request.getHttpMethod().name(), url, request.getHeaders().toMap(), body);
            BinaryData content = context.getData(AzureTransport.class).isPresent()
                    ? BinaryData.fromStream(response.body())
                    : BinaryData.fromBytes(response.document().toByteArray());
            return received(request, response, content);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static HttpResponse received(HttpRequest request, Response response, BinaryData body) {
        HttpHeaders headers = new HttpHeaders().setAll(response.headers().map());
        return new HttpResponse(request) {

            @Override
            public void close() {
                try {
                    response.body().close();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }

            @Override
            public int getStatusCode() {
                return response.status();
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
        };
    }
}
