package io.binnacle.client;

/** The gRPC status codes, in numeric order. */
public enum Code {
    /** 0. */
    OK("OK"),
    /** 1. */
    CANCELLED("Canceled"),
    /** 2. */
    UNKNOWN("Unknown"),
    /** 3. */
    INVALID_ARGUMENT("InvalidArgument"),
    /** 4. */
    DEADLINE_EXCEEDED("DeadlineExceeded"),
    /** 5. */
    NOT_FOUND("NotFound"),
    /** 6. */
    ALREADY_EXISTS("AlreadyExists"),
    /** 7. */
    PERMISSION_DENIED("PermissionDenied"),
    /** 8. */
    RESOURCE_EXHAUSTED("ResourceExhausted"),
    /** 9. */
    FAILED_PRECONDITION("FailedPrecondition"),
    /** 10. */
    ABORTED("Aborted"),
    /** 11. */
    OUT_OF_RANGE("OutOfRange"),
    /** 12. */
    UNIMPLEMENTED("Unimplemented"),
    /** 13. */
    INTERNAL("Internal"),
    /** 14. */
    UNAVAILABLE("Unavailable"),
    /** 15. */
    DATA_LOSS("DataLoss"),
    /** 16. */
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
