package io.binnacle.cloud.s3;

import io.binnacle.cloud.http.Body;
import io.binnacle.cloud.http.BrokenTransfer;
import io.binnacle.cloud.http.Response;
import io.binnacle.cloud.http.Transport;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.Map;
import java.util.TreeMap;
import software.amazon.awssdk.core.exception.NonRetryableException;
import software.amazon.awssdk.http.AbortableInputStream;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.HttpExecuteResponse;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpRequest;
import software.amazon.awssdk.http.SdkHttpResponse;

/** Sends the SDK's requests through our transport. Thread-safe. */
record AwsTransport(Transport transport) implements SdkHttpClient {

    @Override
    public ExecutableHttpRequest prepareRequest(HttpExecuteRequest prepared) {
        return new ExecutableHttpRequest() {
            @Override
            public HttpExecuteResponse call() throws IOException {
                try {
                    return send(prepared);
                } catch (BrokenTransfer | InterruptedIOException e) {
                    throw e;
                } catch (IOException e) {
                    throw NonRetryableException.create(e.getMessage()); // the SDK repeats after any IOException
                }
            }

            @Override
            public void abort() {
                // Only the SDK's timeouts call this, and they are off.
            }
        };
    }

    private HttpExecuteResponse send(HttpExecuteRequest prepared) throws IOException {
        SdkHttpRequest request = prepared.httpRequest();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        request.forEachHeader((name, values) -> headers.put(name, String.join(",", values)));
        long length = Long.parseLong(headers.getOrDefault("Content-Length", "0"));
        var content = prepared.contentStreamProvider();
        Body body = content.isEmpty() ? Body.NONE : new Body(length, content.get()::newStream);
        Response response =
                transport.send(request.method().name(), request.getUri().toString(), headers, body);
        return HttpExecuteResponse.builder()
                .response(SdkHttpResponse.builder()
                        .statusCode(response.status())
                        .headers(response.headers().map())
                        .build())
                .responseBody(AbortableInputStream.create(response.body()))
                .build();
    }

    @Override
    public void close() {}
}
