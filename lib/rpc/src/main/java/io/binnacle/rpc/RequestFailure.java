package io.binnacle.rpc;

/** What was thrown for one request: that request has been ended for it, and nothing else. */
public final class RequestFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String path;

    /** A failure of the request to this path, with what was thrown. */
    public RequestFailure(String path, Throwable cause) {
        super(path + ": " + cause, cause, false, false); // where it was noticed says nothing
        this.path = path;
    }

    /** What was asked for: {@code /service/method} or the path of an HTTP request. */
    public String path() {
        return path;
    }
}
