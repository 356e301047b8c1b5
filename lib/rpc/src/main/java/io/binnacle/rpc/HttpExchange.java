package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/1.x request and its response. Call all methods on {@link #loop()}. Writes are no-ops once the client has
 * disconnected.
 */
public interface HttpExchange {

    /** The method as sent, such as {@code GET}; case-sensitive. */
    String method();

    /** The request target as sent: path and query, an absolute URI, or {@code *}. */
    String target();

    /** The path of the target, without query, still percent-encoded; for an absolute URI the path in it. */
    default String path() {
        String target = target();
        int from = 0;
        if (!target.startsWith("/")) {
            int scheme = target.indexOf("://");
            if (scheme < 0) return target.equals("*") ? target : "";
            from = target.indexOf('/', scheme + 3);
            if (from < 0) return "/";
        }
        int question = target.indexOf('?', from);
        return question < 0 ? target.substring(from) : target.substring(from, question);
    }

    /** The part of the target after the first question mark, or null if there is no question mark. */
    default @Nullable String query() {
        int question = target().indexOf('?');
        return question < 0 ? null : target().substring(question + 1);
    }

    /** The request's header fields, names as sent. */
    Metadata headers();

    /** The loop that owns this exchange. */
    Loop loop();

    /** Address and port of the client. */
    String remoteAddress();

    /** Whether the connection is encrypted. */
    boolean secure();

    /** The client's verified certificate chain, leaf first; empty if there is none. */
    List<X509Certificate> peerCertificates();

    /**
     * Reads the whole body and delivers it in one piece. Sends {@code 100 Continue} if the client expects it.
     *
     * @param bytesMax the maximum body size; if it is exceeded, {@code tooLong} is called once instead and the
     *     connection is closed after the response
     */
    void readAll(int bytesMax, Consumer<Bytes> whole, Runnable tooLong);

    /** Reads the body as it arrives, except while paused by {@link #pauseBody}. */
    void read(HttpBody body);

    /** Stops reading the body from the socket until called with false. */
    void pauseBody(boolean paused);

    /**
     * Adds extra header fields to the response. Has no effect once the response has started, or on {@link #upgrade}.
     */
    void addToAnswer(Metadata fields);

    /** Sends a complete response and sets Content-Length. The body is omitted for a HEAD request. */
    void respond(int status, Metadata headers, Bytes body);

    /**
     * Starts a response of unknown length: chunked or, for HTTP/1.0, terminated by closing the connection. If the
     * headers include Content-Length, it is honoured and the response is not chunked.
     */
    void start(int status, Metadata headers);

    /**
     * Writes the next bytes of a started response, as one chunk unless {@link #beginChunk} has begun a longer one. They
     * are flushed at the end of the current loop iteration.
     */
    void write(Bytes bytes);

    /**
     * Makes one chunk of the next writes, which must have exactly this many bytes together. Until they have, only
     * {@link #abort} can end the response. Has no effect where the protocol has no chunks.
     */
    default void beginChunk(long lengthBytes) {}

    /** False while the bytes queued for the client exceed the high-water mark. */
    boolean writable();

    /**
     * Accounts for heap that the handler retains of the request; a negative amount gives it back.
     *
     * @return false if the connection is being closed to free memory, in which case the handler must release it now
     */
    default boolean holds(int moreBytes) {
        return true;
    }

    /**
     * Reserves memory for a body of this length, until {@link #release}. If it returns false, the handler should pause
     * the body until {@code then} runs, which also happens if it releases first.
     */
    default boolean reserve(int bodyBytes, Runnable then) {
        return true;
    }

    /** Tells that the body has become a request of this length, which stays reserved while it is served. */
    default void serves(int requestBytes) {}

    /** See {@link Call#admits}. */
    default boolean admits(long bytes, Runnable again) {
        return true;
    }

    /**
     * Sets how much of a response will be written as the client takes it, and what its producer holds meanwhile.
     *
     * @return as {@link #holds}
     */
    default boolean produces(long comingBytes, int loadedBytes) {
        return true;
    }

    /** Gives back what was reserved or admitted and is not in use, and ends the waits for it. */
    default void release() {}

    /** Called each time {@link #writable} becomes true again. */
    void onWritable(Runnable resumed);

    /** Ends a started response. */
    void end();

    /** Sets a callback that runs once if the client disconnects or half-closes before the response has ended. */
    void onClosed(Runnable gone);

    /** Whether the response has ended or the client has disconnected. */
    boolean ended();

    /** Closes the connection immediately, discarding unsent data. The callback of {@link #onClosed} follows. */
    void abort();

    /**
     * Responds with {@code 101 Switching Protocols} and these headers, then turns the connection into a raw byte
     * stream. {@link HttpBody#chunk} delivers incoming data and {@link HttpBody#end} signals that the client closed its
     * side. Use {@link #write} to send, {@link #pauseBody} to stop reading and {@link #end} to close.
     */
    void upgrade(Metadata headers, HttpBody received);
}
