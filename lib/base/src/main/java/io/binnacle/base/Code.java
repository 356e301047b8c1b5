package io.binnacle.base;

/** The gRPC status codes; {@link #number()} is the value of {@code grpc-status}. */
public enum Code {
    OK(0, "OK"),
    CANCELLED(1, "Canceled"),
    /** An error with no more specific code. */
    UNKNOWN(2, "Unknown"),
    /** The request is invalid regardless of the system's state. */
    INVALID_ARGUMENT(3, "InvalidArgument"),
    DEADLINE_EXCEEDED(4, "DeadlineExceeded"),
    NOT_FOUND(5, "NotFound"),
    ALREADY_EXISTS(6, "AlreadyExists"),
    /** The caller is authenticated but lacks permission. */
    PERMISSION_DENIED(7, "PermissionDenied"),
    /** A quota or size limit was exceeded. */
    RESOURCE_EXHAUSTED(8, "ResourceExhausted"),
    /** The current state does not allow the operation. */
    FAILED_PRECONDITION(9, "FailedPrecondition"),
    /** A conflict; retrying at a higher level may help. */
    ABORTED(10, "Aborted"),
    /** The request is past the valid range. */
    OUT_OF_RANGE(11, "OutOfRange"),
    /** No such method. */
    UNIMPLEMENTED(12, "Unimplemented"),
    /** A protocol violation or a broken invariant. */
    INTERNAL(13, "Internal"),
    /** Temporarily unavailable; retrying may help. */
    UNAVAILABLE(14, "Unavailable"),
    DATA_LOSS(15, "DataLoss"),
    UNAUTHENTICATED(16, "Unauthenticated");

    private static final Code[] ALL = values();

    private final int number;
    private final String title;

    Code(int number, String title) {
        this.number = number;
        this.title = title;
    }

    /** The code on the wire, 0 to 16. */
    public int number() {
        return number;
    }

    /** The name that Go prints in errors, metrics and logs, such as {@code InvalidArgument}. */
    public String title() {
        return title;
    }

    /** The code of a number; {@link #UNKNOWN} for one outside 0 to 16. */
    public static Code of(int number) {
        return number >= 0 && number < ALL.length ? ALL[number] : UNKNOWN;
    }
}
