package io.binnacle.rpc;

import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Selects a handler by path: an exact match, then the longest prefix, then the fallback. Immutable. */
public final class HttpRoutes implements HttpHandler {

    private final Map<String, HttpHandler> exact;
    private final TreeMap<String, HttpHandler> prefixes;
    private final HttpHandler otherwise;

    private HttpRoutes(Builder builder) {
        exact = Map.copyOf(builder.exact);
        prefixes = new TreeMap<>(builder.prefixes);
        otherwise = builder.otherwise;
    }

    /** Starts building a routing table with {@code otherwise} as the fallback. */
    public static Builder builder(HttpHandler otherwise) {
        return new Builder(otherwise);
    }

    @Override
    public void handle(HttpExchange exchange) {
        find(exchange.path()).handle(exchange);
    }

    /** The handler of a path. */
    public HttpHandler find(String path) {
        HttpHandler handler = exact.get(path);
        if (handler != null) return handler;
        // Of two prefixes of the path, the longer one sorts last.
        for (Map.Entry<String, HttpHandler> route : prefixes.descendingMap().entrySet()) {
            if (path.startsWith(route.getKey())) return route.getValue();
        }
        return otherwise;
    }

    /** Collects routes. Not thread-safe. */
    public static final class Builder {
        private final Map<String, HttpHandler> exact = new HashMap<>();
        private final TreeMap<String, HttpHandler> prefixes = new TreeMap<>();
        private final HttpHandler otherwise;

        private Builder(HttpHandler otherwise) {
            this.otherwise = otherwise;
        }

        public Builder exact(String path, HttpHandler handler) {
            exact.put(path, handler);
            return this;
        }

        /** Routes every path that starts with the prefix. */
        public Builder prefix(String prefix, HttpHandler handler) {
            prefixes.put(prefix, handler);
            return this;
        }

        public HttpRoutes build() {
            return new HttpRoutes(this);
        }
    }
}
