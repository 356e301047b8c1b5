package io.binnacle.rpc.netty;

import io.binnacle.base.Check;
import io.binnacle.base.Code;
import io.binnacle.rpc.RpcMethod;
import io.binnacle.rpc.RpcObserver;
import io.binnacle.rpc.Status;
import io.netty.util.AsciiString;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A per-loop table of the server's methods, keyed by path. Immutable. */
final class MethodTable {

    /** A method with its counters on this loop. */
    record Entry(RpcMethod method, String path, RpcObserver.MethodObserver observer) {}

    private final Map<AsciiString, Entry> byPath = new HashMap<>();
    private final Set<String> services = new HashSet<>();

    MethodTable(List<RpcMethod> methods, RpcObserver observer, int loopIndex) {
        for (RpcMethod method : methods) {
            String path = method.path();
            Entry entry = new Entry(method, path, observer.method(method, loopIndex));
            Entry before = byPath.put(AsciiString.of(path), entry);
            Check.that(before == null, "method registered twice");
            services.add(method.service());
        }
    }

    boolean isEmpty() {
        return byPath.isEmpty();
    }

    /** Looks up a method by the path from the HTTP/2 headers; returns null if there is none. */
    @Nullable
    Entry find(CharSequence path) {
        return byPath.get(path instanceof AsciiString ascii ? ascii : AsciiString.of(path));
    }

    Status unknown(CharSequence path) {
        String text = path.toString();
        int slash = text.lastIndexOf('/');
        if (slash < 1 || text.charAt(0) != '/') {
            return new Status(Code.UNIMPLEMENTED, "malformed method name: " + HttpFields.quote(text));
        }
        String service = text.substring(1, slash);
        return new Status(
                Code.UNIMPLEMENTED,
                services.contains(service)
                        ? "unknown method " + utf8(text.substring(slash + 1)) + " for service " + service
                        : "unknown service " + utf8(service));
    }

    /** Decodes wire text (one char per byte) for use in a status message. */
    private static String utf8(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
