package io.binnacle.rpc;

/**
 * One gRPC method that a server offers.
 *
 * @param service the full name of the service, such as {@code package.Service}
 * @param kind which sides stream
 * @param handler starts a call of it
 */
public record RpcMethod(String service, String method, CallKind kind, CallHandler handler) {

    /** The same method with another handler, which usually wraps this one's. */
    public RpcMethod handledBy(CallHandler other) {
        return new RpcMethod(service, method, kind, other);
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
