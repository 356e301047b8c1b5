package io.binnacle.jsonapi;

import io.binnacle.rpc.Code;
import io.binnacle.rpc.HttpExchange;
import io.binnacle.rpc.Metadata;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import io.binnacle.rpc.Status;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Answers requests below {@link #PREFIX}: with JSON over HTTP, or over a WebSocket. Safe for all loops. */
public final class JsonApi {

    /** What all paths begin with. */
    public static final String PREFIX = "/v3/";

    /** A request in JSON may be longer than its message: base64, escapes, blanks. */
    private static final int JSON_FACTOR = 4;

    private static final int JSON_BYTES_MAX = 1 << 30;

    private static final Metadata JSON = Metadata.of("Content-Type", "application/json");

    private final JsonRoutes routes;
    private final CallSlots slots;
    private final int messageBytesMax;

    /**
     * A gateway to the methods of a member.
     *
     * @param methods all that are offered
     * @param observer counts the calls, as it counts those over gRPC
     * @param loops how many event loops there are
     * @param messageBytesMax the longest request message, in bytes
     * @param callsMax calls open at once; 0 and 2^32-1 mean no limit
     */
    public JsonApi(List<RpcMethod> methods, RpcObserver observer, int loops, int messageBytesMax, long callsMax) {
        this.routes = new JsonRoutes(methods, observer, loops);
        this.slots = new CallSlots(callsMax);
        this.messageBytesMax = messageBytesMax;
    }

    /** The full names of all methods that a gateway leads to, by path. */
    public static Map<String, String> methodsByPath() {
        return JsonRoutes.methodsByPath();
    }

    /** All paths, in order. */
    public List<String> paths() {
        return routes.paths();
    }

    /**
     * Answers a request, on its loop.
     *
     * @param path the request's, decoded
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
            refuse(exchange, new Status(Code.NOT_FOUND, "Not Found"));
        } else if (!methodOf(exchange).equals("POST")) {
            refuse(exchange, new Status(Code.UNIMPLEMENTED, "Method Not Allowed"));
        } else {
            RequestHeaders headers = RequestHeaders.of(exchange.headers());
            if (headers.refusal() != null) {
                refuse(exchange, headers.refusal());
            } else {
                new JsonCall(exchange, route, headers, slots, messageBytesMax).begin();
            }
        }
    }

    /** How long the JSON of a message may be. */
    static int jsonBytesMax(int messageBytesMax) {
        return (int) Math.min((long) JSON_FACTOR * messageBytesMax, JSON_BYTES_MAX);
    }

    /** A form that is posted may name another method, which then is not allowed either. */
    private static String methodOf(HttpExchange exchange) {
        String other = exchange.headers().get("x-http-method-override");
        if (other == null || other.isEmpty() || !exchange.method().equals("POST")) return exchange.method();
        boolean form =
                "application/x-www-form-urlencoded".equals(exchange.headers().get("content-type"));
        return form ? other.toUpperCase(Locale.ROOT) : exchange.method();
    }

    private static void refuse(HttpExchange exchange, Status why) {
        JsonOutput out = new JsonOutput(false);
        out.status(why);
        exchange.respond(HttpCodes.of(why.code()), JSON, out.take());
    }
}
