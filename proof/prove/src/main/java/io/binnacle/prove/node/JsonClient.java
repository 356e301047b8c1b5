package io.binnacle.prove.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.binnacle.prove.client.CallResult;
import io.binnacle.prove.client.EtcdClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/** Calls etcd's JSON API, each time on a new connection, so that a Service spreads the calls. Thread-safe. */
final class JsonClient {
    static final String PASSWORD = "open-sesame";
    private static final int CALL_MILLIS_MAX = 5_000;
    /** A hash reads the whole database, which may be several times the memory limit. */
    private static final int HASH_MILLIS_MAX = 180_000;

    private static final ObjectMapper JSON = new ObjectMapper();

    private volatile @Nullable SSLContext tls;
    private volatile boolean plainToo;
    private volatile String token = "";

    /** From now on, calls use TLS and log in as root. Members are dialled by address, so their names go unchecked. */
    void secure(SSLContext context) {
        tls = context;
    }

    /** From now on, a member that fails the handshake is called without TLS. */
    void allowPlain() {
        plainToo = true;
    }

    /** Returns the response, which has a {@code header} only if the call succeeded. */
    JsonNode call(String address, String path, String body) {
        JsonNode response = send(address, path, body, token);
        if (tls == null || !response.path("message").asText().matches(".*(user name|auth token|auth store).*"))
            return response;
        token = send(address, "auth/authenticate", "{'name': 'root', 'password': '" + PASSWORD + "'}", "")
                .path("token")
                .asText();
        return send(address, path, body, token);
    }

    /** Repeats a call until it succeeds. */
    JsonNode await(String address, String path, String body) {
        return EtcdClient.await(path + " at " + address, () -> {
            JsonNode response = call(address, path, body);
            return response.has("header")
                    ? new CallResult.Done<>(response)
                    : new CallResult.Failed<>(
                            response.path("code").asInt(),
                            response.path("message").asText());
        });
    }

    /** In the body, single quotes stand for double ones. */
    JsonNode send(String address, String path, String body, String login) {
        return send(address, path, body, login, tls);
    }

    private JsonNode send(String address, String path, String body, String login, @Nullable SSLContext context) {
        try {
            URI uri = URI.create((context == null ? "http://" : "https://") + address + ":2379/v3/" + path);
            HttpURLConnection http = (HttpURLConnection) uri.toURL().openConnection();
            if (context != null && http instanceof HttpsURLConnection https) {
                https.setSSLSocketFactory(context.getSocketFactory());
                https.setHostnameVerifier((_, _) -> true);
            }
            if (!login.isEmpty()) http.setRequestProperty("Authorization", login);
            http.setConnectTimeout(CALL_MILLIS_MAX);
            http.setReadTimeout(path.endsWith("hashkv") ? HASH_MILLIS_MAX : CALL_MILLIS_MAX);
            http.setDoOutput(true);
            try {
                http.connect();
            } catch (SSLException refused) {
                if (!plainToo) throw refused;
                return send(address, path, body, login, null);
            }
            http.getOutputStream().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            try (InputStream in = http.getResponseCode() == 200 ? http.getInputStream() : http.getErrorStream()) {
                if (in == null) throw new IOException("status " + http.getResponseCode());
                return JSON.readTree(in);
            }
        } catch (IOException away) {
            return JSON.createObjectNode().put("message", away.toString());
        }
    }

    static String base64(String key) {
        return Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8));
    }
}
