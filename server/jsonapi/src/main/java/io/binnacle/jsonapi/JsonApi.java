package io.binnacle.jsonapi;

import io.binnacle.base.Code;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Serves requests under {@link #PREFIX} as JSON over HTTP or a WebSocket. Safe to use from any event loop. */
public final class JsonApi {

    /** The common path prefix. */
    public static final String PREFIX = "/v3/";

    /** A JSON request can be larger than its protobuf message because of base64, escapes and whitespace. */
    private static final int JSON_FACTOR = 4;

    private static final int JSON_BYTES_MAX = 1 << 30;

    private final JsonRoutes routes;
    private final CallSlots slots;
    private final int messageBytesMax;

    /**
     * Creates a gateway to a member's methods.
     *
     * @param methods all available methods
     * @param observer records gateway calls just as it does gRPC calls
     * @param loops the number of event loops
     * @param messageBytesMax maximum request message size, in bytes
     * @param callsMax maximum concurrent calls; 0 and 2^32-1 mean no limit
     */
    public JsonApi(List<RpcMethod> methods, RpcObserver observer, int loops, int messageBytesMax, long callsMax) {
        this.routes = new JsonRoutes(methods, observer, loops);
        this.slots = new CallSlots(callsMax);
        this.messageBytesMax = messageBytesMax;
    }

    /** The full names of all methods the gateway exposes, keyed by path. */
    public static Map<String, String> methodsByPath() {
        return JsonRoutes.methodsByPath();
    }

    /**
     * Handles a request on its event loop.
     *
     * @param path the decoded request path
     */
    public void handle(HttpExchange exchange, String path) {
        if (WebSocketExchange.asks(exchange)) {
            WebSocketExchange.accept(exchange, jsonBytesMax(messageBytesMax), inner -> route(inner, path));
        } else {
            route(exchange, path);
        }
    }

    private void route(HttpExchange exchange, String path) {
        Route route = routes.find(path);
        if (route == null) {
            CallAnswer.refuse(exchange, new Status(Code.NOT_FOUND, "Not Found"));
        } else if (!methodOf(exchange).equals("POST")) {
            CallAnswer.refuse(exchange, new Status(Code.UNIMPLEMENTED, "Method Not Allowed"));
        } else {
            RequestHeaders headers = RequestHeaders.of(exchange.headers());
            if (headers.refusal() != null) {
                CallAnswer.refuse(exchange, headers.refusal());
            } else {
                new JsonCall(exchange, route, headers, slots, messageBytesMax).begin();
            }
        }
    }

    /** The maximum size of a message's JSON form. */
    static int jsonBytesMax(int messageBytesMax) {
        return (int) Math.min((long) JSON_FACTOR * messageBytesMax, JSON_BYTES_MAX);
    }

    /** A form POST may override its method, in which case the override is what gets checked. */
    private static String methodOf(HttpExchange exchange) {
        String other = exchange.headers().get("x-http-method-override");
        if (other == null || other.isEmpty() || !exchange.method().equals("POST")) return exchange.method();
        boolean form =
                "application/x-www-form-urlencoded".equals(exchange.headers().get("content-type"));
        return form ? other.toUpperCase(Locale.ROOT) : exchange.method();
    }
}
