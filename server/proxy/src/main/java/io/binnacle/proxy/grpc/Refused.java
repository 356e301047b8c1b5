package io.binnacle.proxy.grpc;

import io.binnacle.base.Code;
import io.binnacle.rpc.Status;

/** A failed call, with the status to return to its caller. */
final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    /** The proxy is at capacity. */
    static final Status TOO_MANY = new Status(Code.RESOURCE_EXHAUSTED, "etcdserver: too many requests");

    /** The caller has stopped waiting. */
    static final Status LEFT = new Status(Code.CANCELLED, "context canceled");

    /** Makes clients reconnect and resume from the last event they received. */
    static final Status BROKEN = new Status(Code.UNAVAILABLE, "the proxy cannot continue this stream");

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
