package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * One gRPC call, as seen by the service. Call every method on {@link #loop()}, except the immutable properties
 * {@link #loop}, {@link #path}, {@link #headers}, {@link #deadlineNanos}, {@link #remoteAddress},
 * {@link #localAddress}, {@link #secure} and {@link #peerCertificates}, which are thread-safe. Once the call has ended,
 * sending is a no-op (any body passed in is closed). That is not an error, since the client may disconnect at any time.
 */
public interface Call {

    /** The longest message that is sent, as in etcd. No client accepts more. */
    int MESSAGE_BYTES_MAX = Integer.MAX_VALUE;

    /** The path of the request: {@code /service/method}. */
    String path();

    Metadata headers();

    /** The client's deadline on the {@link Loop#nanoTime} clock; {@link Long#MAX_VALUE} if there is none. */
    long deadlineNanos();

    /** The loop that owns this call. If a task submitted through this view throws, the call fails with INTERNAL. */
    Loop loop();

    /** Address and port of the client, such as {@code 127.0.0.1:40312}. */
    String remoteAddress();

    /** The local address and port that the client connected to, in the same format; empty if there is no connection. */
    default String localAddress() {
        return "";
    }

    /** The trace that records the work done for this call. */
    default CallTrace trace() {
        return CallTrace.NONE;
    }

    /** Whether the connection is encrypted. */
    boolean secure();

    /** The client's verified certificate chain, leaf first; empty if there is none. */
    List<X509Certificate> peerCertificates();

    /** Sets the response header metadata. Has no effect on the client once the first message has been sent. */
    void responseHeaders(Metadata headers);

    /** Sends the response headers now, before the first message: for streams whose clients wait for them. */
    void sendHeaders();

    /**
     * Sends a message. It is queued if the client's flow control window is closed, so streams must check
     * {@link #writable} first; a message sent regardless is never dropped. The transport holds the bytes until they are
     * written. They are immutable and may be shared by many calls.
     */
    void send(Bytes message);

    /**
     * Sends one message of known length, pulled in chunks as the client consumes it so that it is never entirely in
     * memory. Until it has been fully pulled, only {@link #finish} may follow. The body is always closed, on the loop.
     * If it yields fewer or more bytes than declared, the call fails with INTERNAL.
     *
     * @param length the message length in bytes, 0 to 2^32-1
     */
    void send(long length, MessageBody body);

    /** False while the bytes queued for this client exceed the high-water mark; see {@link CallReceiver#writable}. */
    boolean writable();

    /**
     * Whether the server has memory for a message of this size, which must then be sent at once. If not, {@code again}
     * runs on the loop once it has, or once the call has ended. It should ask again, and need hold no values until
     * then. Of several that are given during one wait, only the last runs.
     */
    default boolean admits(long bytes, Runnable again) {
        return true;
    }

    /** Stops counting the request against the server's memory: the service has let go of it, or counts it itself. */
    default void releaseRequest() {}

    /** Requests this many more messages from the client. Any data beyond them stays within the flow control window. */
    void request(int messages);

    /** Ends the call, sending the status and trailers after all earlier messages. */
    void finish(Status status, Metadata trailers);

    /** Ends the call without custom trailers. */
    default void finish(Status status) {
        finish(status, Metadata.EMPTY);
    }

    /** Sends a single response and ends the call successfully, as a unary call does. */
    default void reply(Bytes message) {
        send(message);
        finish(Status.OK, Metadata.EMPTY);
    }

    /** Whether {@link #finish} was called or the call was cancelled. */
    boolean ended();
}
