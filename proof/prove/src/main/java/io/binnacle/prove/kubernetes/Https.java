package io.binnacle.prove.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import io.binnacle.etcd.net.ClientFiles;
import io.binnacle.prove.process.Texts;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/** An HTTP client for which a server that is away is an ordinary reply. Thread-safe. */
final class Https {
    private final HttpClient client;

    /** Status 0 means that no complete response arrived; the body then says why. */
    record Reply(int status, String body) {
        boolean ok() {
            return status / 100 == 2;
        }

        /** Whether an API server found the request malformed, so that repeating it is useless. */
        boolean isMalformed() {
            return status == 422 || body.contains("\"reason\":\"BadRequest\"");
        }

        Reply required(String what) {
            if (!ok()) throw new IllegalStateException(what + ": " + this);
            return this;
        }

        JsonNode json() {
            return Texts.json(body);
        }
    }

    private Https(ClientFiles files) {
        try {
            client = HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .sslContext(files.context())
                    .build();
        } catch (IOException | GeneralSecurityException e) {
            throw new IllegalStateException("cannot use " + files, e);
        }
    }

    /** Accepts any server, as a kubelet's probes do. */
    static Https trusting() {
        return new Https(new ClientFiles("", "", "", true));
    }

    /** Takes PEM texts, and keeps them in the directory. */
    static Https mutual(Path directory, String certificate, String key, String authority) {
        return new Https(new ClientFiles(
                Texts.write(directory.resolve("tls.crt"), certificate).toString(),
                Texts.write(directory.resolve("tls.key"), key).toString(),
                Texts.write(directory.resolve("ca.crt"), authority).toString(),
                false));
    }

    /** Repeats a request until it succeeds. */
    static Reply success(String what, Supplier<Reply> request) {
        return Waiting.patiently(what, request, reply -> reply.ok() || reply.isMalformed())
                .required(what);
    }

    /** A body is JSON, except for PATCH, which is Kubernetes' server-side apply. */
    Reply send(String method, String url, String body, Duration most) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(url))
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .header("Content-Type", method.equals("PATCH") ? "application/apply-patch+yaml" : "application/json")
                .build();
        var pending = client.sendAsync(request, HttpResponse.BodyHandlers.ofString());
        try {
            HttpResponse<String> response = pending.get(most.toMillis(), TimeUnit.MILLISECONDS);
            return new Reply(response.statusCode(), response.body());
        } catch (ExecutionException | TimeoutException e) {
            pending.cancel(true);
            return new Reply(0, url + ": " + e);
        } catch (InterruptedException e) {
            throw Waiting.interrupted(e);
        }
    }
}
