package io.binnacle.client;

/** The gRPC status codes, in numeric order. */
public enum Code {
    OK("OK"),
    CANCELLED("Canceled"),
    UNKNOWN("Unknown"),
    INVALID_ARGUMENT("InvalidArgument"),
    DEADLINE_EXCEEDED("DeadlineExceeded"),
    NOT_FOUND("NotFound"),
    ALREADY_EXISTS("AlreadyExists"),
    PERMISSION_DENIED("PermissionDenied"),
    RESOURCE_EXHAUSTED("ResourceExhausted"),
    FAILED_PRECONDITION("FailedPrecondition"),
    ABORTED("Aborted"),
    OUT_OF_RANGE("OutOfRange"),
    UNIMPLEMENTED("Unimplemented"),
    INTERNAL("Internal"),
    UNAVAILABLE("Unavailable"),
    DATA_LOSS("DataLoss"),
    UNAUTHENTICATED("Unauthenticated");

    private static final Code[] ALL = values();
    private final String shown;

    Code(String shown) {
        this.shown = shown;
    }

    /** The name that Go's client prints. */
    public String shown() {
        return shown;
    }

    /** Parses the status number from the trailers; anything unrecognized is {@link #UNKNOWN}. */
    static Code of(String number) {
        int value = 0;
        for (int i = 0; i < number.length(); i++) {
            int digit = number.charAt(i) - '0';
            if (digit < 0 || digit > 9 || i > 3) return UNKNOWN;
            value = value * 10 + digit;
        }
        return number.isEmpty() || value >= ALL.length ? UNKNOWN : ALL[value];
    }
}
