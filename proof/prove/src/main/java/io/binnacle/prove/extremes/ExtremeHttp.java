package io.binnacle.prove.extremes;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.DynamicMessage;
import io.binnacle.jsonapi.JsonApi;
import io.binnacle.prove.client.JsonMessages;
import io.binnacle.prove.client.Methods;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Generates raw HTTP/1 requests for the client port's paths, including JSON requests, and for the peer port's paths.
 */
final class ExtremeHttp {
    private static final List<String> CLIENT_PATHS = List.of(
            "/",
            "/version",
            "/health",
            "/livez",
            "/readyz",
            "/livez/serializable_read",
            "/readyz/linearizable_read",
            "/metrics",
            "/debug/vars",
            "/debug/pprof/",
            "/debug/pprof/heap",
            "/config/local/log",
            "/v2/keys",
            "/v3/",
            "*",
            "//",
            "/%zz",
            "/v3/kv/range/");
    private static final List<String> PEER_PATHS = List.of(
            "/raft",
            "/raft/probing",
            "/raft/snapshot",
            "/raft/stream/message/",
            "/raft/stream/msgappv2/",
            "/members",
            "/members/promote/",
            "/members/hashkv",
            "/leases",
            "/leases/internal",
            "/downgrade/enabled",
            "/version",
            "/");
    private static final List<String> METHODS =
            List.of("GET", "POST", "PUT", "HEAD", "OPTIONS", "DELETE", "get", "CONNECT", "PRI", "\u007f", "G\0T", "");
    private static final List<String> VERSIONS = List.of(
            "HTTP/1.1", "HTTP/1.1", "HTTP/1.1", "HTTP/1.0", "HTTP/2.0", "HTTP/9.9", "HTTP/1.10", "http/1.1", "");
    private static final List<String> FIELDS = List.of(
            "Host",
            "Origin",
            "Accept",
            "Accept-Encoding",
            "Authorization",
            "Content-Type",
            "Content-Length",
            "Transfer-Encoding",
            "Connection",
            "Upgrade",
            "Sec-WebSocket-Key",
            "Sec-WebSocket-Version",
            "Sec-WebSocket-Protocol",
            "Expect",
            "Cookie",
            "Grpc-Timeout",
            "Grpc-Metadata-Token",
            "Grpc-Metadata-X-Bin",
            "X-HTTP-Method-Override",
            "X-Etcd-Cluster-ID",
            "X-Raft-To",
            "X-Server-From",
            "X-Server-Version",
            "X-Min-Cluster-Version",
            "X-PeerURLs",
            "token",
            "Content-Encoding",
            "TE",
            "Trailer",
            "",
            " x",
            "\u007f");
    private static final List<String> CONTENTS = List.of(
            "chunked",
            "chunked, xchunked",
            "identity",
            "gzip",
            "close",
            "keep-alive",
            "websocket",
            "100-continue",
            "application/grpc",
            "application/json",
            "text/plain;charset=\u00ff",
            "Bearer x",
            "*",
            "1n",
            "99999999999999999999H",
            "-5S",
            "0",
            "8e9e05c52164694d",
            "13");
    private static final int PLAIN_TIMES = 4;

    private final ExtremeValues values;
    private final ExtremeCalls calls;
    private final Map<String, MethodDescriptor> methods = new HashMap<>();
    private final List<Map.Entry<String, String>> routes =
            List.copyOf(JsonApi.methodsByPath().entrySet());

    ExtremeHttp(ExtremeValues values, ExtremeCalls calls) {
        this.values = values;
        this.calls = calls;
        for (MethodDescriptor method : Methods.ALL) methods.put(method.getFullName(), method);
    }

    /** A request to a client port path that changes no state. */
    byte[] toClients() {
        return request(values.any(METHODS), odd(values.any(CLIENT_PATHS)), body());
    }

    /** A complete request with a JSON body, and whether its response may be endless. */
    @SuppressWarnings("ArrayRecordComponent") // only carries bytes; never compared
    record Json(byte[] bytes, boolean streams) {}

    /** A method's message as JSON. The enclosing request is also unusual unless {@code plain} is true. */
    Json json(boolean plain) {
        Map.Entry<String, String> route = values.any(routes);
        MethodDescriptor method = methods.get(route.getValue());
        if (method == null) throw new IllegalStateException("no descriptor of " + route);
        DynamicMessage message = calls.message(method);
        byte[] json = JsonMessages.text(message).getBytes(StandardCharsets.UTF_8);
        if (json.length > 0 && !ExtremeCalls.isIntact(method) && values.seldom(10)) {
            json[(values.noise(1)[0] & 0x7f) % json.length] = values.noise(1)[0];
        }
        if (!ExtremeCalls.isIntact(method) && values.seldom(50)) json = nested(method);
        if (!plain) {
            return new Json(request("POST", values.seldom(20) ? odd(route.getKey()) : route.getKey(), json), true);
        }
        byte[] whole = joined(
                "POST " + route.getKey() + " HTTP/1.1\r\nHost: x\r\nConnection: close\r\nContent-Length: " + json.length
                        + "\r\n\r\n",
                json);
        return new Json(whole, method.isServerStreaming() || method.isClientStreaming());
    }

    byte[] toPeers() {
        return request(values.any(METHODS), odd(values.any(PEER_PATHS)), body());
    }

    /** Deeply nested JSON objects, each with a field that is invalid in that position. */
    private byte[] nested(MethodDescriptor method) {
        FieldDescriptor field = method.getInputType().getFields().isEmpty()
                ? null
                : method.getInputType().getFields().getFirst();
        String open = "{\"" + (field == null || values.seldom(2) ? "x" : field.getName()) + "\":";
        int levels = 1 + (values.noise(1)[0] & 0xff) * 100;
        return (open.repeat(levels) + "1" + "}".repeat(levels)).getBytes(StandardCharsets.UTF_8);
    }

    private String odd(String path) {
        return switch ((int) (values.number() & 7)) {
            case 0 -> path + values.text();
            case 1 -> path + "?" + values.text() + "=" + values.number();
            case 2 -> path + Long.toHexString(values.number());
            case 3 -> values.text();
            default -> path;
        };
    }

    private byte[] body() {
        return values.seldom(3) ? values.noise(1 + (values.noise(1)[0] & 0xff)) : new byte[0];
    }

    private byte[] request(String method, String path, byte[] body) {
        StringBuilder head = new StringBuilder(method)
                .append(' ')
                .append(path)
                .append(' ')
                .append(values.any(VERSIONS))
                .append("\r\n");
        if (!values.seldom(20)) head.append("Host: 127.0.0.1\r\n");
        if (!values.seldom(20)) head.append("Connection: close\r\n");
        if (!values.seldom(20)) {
            head.append("Content-Length: ").append(body.length).append("\r\n");
        }
        while (values.seldom(PLAIN_TIMES)) {
            String value = values.seldom(3) ? values.text() : values.any(CONTENTS);
            head.append(values.any(FIELDS)).append(": ").append(value).append("\r\n");
        }
        return joined(head.append("\r\n").toString(), body);
    }

    private static byte[] joined(String head, byte[] body) {
        return ExtremeValues.joined(head.getBytes(StandardCharsets.UTF_8), body);
    }
}
