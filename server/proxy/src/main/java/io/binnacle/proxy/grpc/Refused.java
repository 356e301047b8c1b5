package io.binnacle.proxy.grpc;

import com.google.protobuf.InvalidProtocolBufferException;
import io.binnacle.rpc.Code;
import io.binnacle.rpc.Status;

/** A call that came to nothing, with what its caller is told. */
final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    /** For whom there is no room. */
    static final Status TOO_MANY = new Status(Code.RESOURCE_EXHAUSTED, "etcdserver: too many requests");

    /** For whom a member has nothing to say. */
    static final Status UNANSWERED = new Status(Code.INTERNAL, "a member has answered nothing");

    /** For whom something went wrong that nobody expected. */
    static final Status FAILED = new Status(Code.INTERNAL, "the proxy has failed on this request");

    private final transient Status status;

    Refused(Status status) {
        super(status.message(), null, false, false); // no stack: it is an answer
        this.status = status;
    }

    Refused(Code code, String message) {
        this(new Status(code, message));
    }

    /** What a member sent is no message. */
    static Refused malformed(InvalidProtocolBufferException why) {
        return new Refused(Code.INTERNAL, "grpc: failed to unmarshal the received message: " + why.getMessage());
    }

    Status status() {
        return status;
    }
}
