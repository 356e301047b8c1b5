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
        // Every prefix of the path sorts at or below it. If the floor key is not a prefix, the next lookup uses the
        // prefix it shares with the path, so the bound gets shorter at each step.
        String bound = path;
        Map.Entry<String, HttpHandler> below = prefixes.floorEntry(bound);
        while (below != null) {
            String candidate = below.getKey();
            if (path.startsWith(candidate)) return below.getValue();
            bound = path.substring(0, common(path, candidate));
            below = prefixes.floorEntry(bound);
        }
        return otherwise;
    }

    private static int common(String a, String b) {
        int limit = Math.min(a.length(), b.length());
        int at = 0;
        while (at < limit && a.charAt(at) == b.charAt(at)) at++;
        return at;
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
