package io.binnacle.rpc;

import org.jspecify.annotations.Nullable;

/**
 * One gRPC method that a server offers.
 *
 * @param service the full name of the service, such as {@code package.Service}
 * @param kind which sides stream
 * @param handler starts a call of it
 * @param intake paces its large requests; null if they are read as they come
 */
public record RpcMethod(
        String service,
        String method,
        CallKind kind,
        CallHandler handler,
        @Nullable Intake intake) {

    /** A method whose requests are read as they come. */
    public RpcMethod(String service, String method, CallKind kind, CallHandler handler) {
        this(service, method, kind, handler, null);
    }

    /** The same method with another handler, which usually wraps this one's. */
    public RpcMethod handledBy(CallHandler other) {
        return new RpcMethod(service, method, kind, other, intake);
    }

    /** The name in protobuf's descriptors: {@code service.method}. */
    public String fullName() {
        return service + "." + method;
    }

    /** The path of the request: {@code /service/method}. */
    public String path() {
        return "/" + service + "/" + method;
    }
}
