package io.binnacle.proxy.grpc;

import io.binnacle.base.Code;
import io.binnacle.rpc.Status;

/** A failed call, with the status to return to its caller. */
final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    /** The proxy is at capacity. */
    static final Status TOO_MANY = new Status(Code.RESOURCE_EXHAUSTED, "etcdserver: too many requests");

    /** The response to a write did not fit into the proxy's memory. */
    static final Status NO_ROOM = new Status(
            Code.RESOURCE_EXHAUSTED,
            "the request may have been carried out, but the proxy had no memory for its response; send fewer such"
                    + " requests at once, or give the proxy more memory");

    /** The member ended the call without a response. */
    static final Status UNANSWERED = new Status(Code.INTERNAL, "the member sent no response");

    /** An unexpected error occurred. */
    static final Status FAILED = new Status(Code.INTERNAL, "the proxy failed to handle the request");

    private final transient Status status;

    Refused(Status status) {
        super(status.message(), null, false, false); // no stack trace: this is a response
        this.status = status;
    }

    Refused(Code code, String message) {
        this(new Status(code, message));
    }

    Status status() {
        return status;
    }
}
