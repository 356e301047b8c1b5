package io.binnacle.rpc;

/** Wraps an exception thrown while handling one request. That request has been terminated; nothing else is affected. */
public final class RequestFailure extends RuntimeException {

    private static final long serialVersionUID = 1L;

    private final String path;

    public RequestFailure(String path, Throwable cause) {
        super(path + ": " + cause, cause, false, false); // the wrapper's stack trace is of no use
        this.path = path;
    }

    /** The request path: {@code /service/method} or an HTTP path. */
    public String path() {
        return path;
    }
}
