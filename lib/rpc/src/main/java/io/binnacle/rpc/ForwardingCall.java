package io.binnacle.rpc;

import io.binnacle.base.Bytes;
import java.security.cert.X509Certificate;
import java.util.List;

/**
 * A call that forwards every method that is not overridden to a delegate. {@link #finish(Status)} and {@link #reply}
 * are implemented in terms of this call's other methods, so overrides apply to them too.
 */
public interface ForwardingCall extends Call {

    /** The underlying call; always the same instance. */
    Call delegate();

    @Override
    default String path() {
        return delegate().path();
    }

    @Override
    default Metadata headers() {
        return delegate().headers();
    }

    @Override
    default long deadlineNanos() {
        return delegate().deadlineNanos();
    }

    @Override
    default Loop loop() {
        return delegate().loop();
    }

    @Override
    default String remoteAddress() {
        return delegate().remoteAddress();
    }

    @Override
    default String localAddress() {
        return delegate().localAddress();
    }

    @Override
    default CallTrace trace() {
        return delegate().trace();
    }

    @Override
    default boolean secure() {
        return delegate().secure();
    }

    @Override
    default List<X509Certificate> peerCertificates() {
        return delegate().peerCertificates();
    }

    @Override
    default void responseHeaders(Metadata headers) {
        delegate().responseHeaders(headers);
    }

    @Override
    default void sendHeaders() {
        delegate().sendHeaders();
    }

    @Override
    default void send(Bytes message) {
        delegate().send(message);
    }

    @Override
    default void send(long length, MessageBody body) {
        delegate().send(length, body);
    }

    @Override
    default boolean writable() {
        return delegate().writable();
    }

    @Override
    default boolean admits(long bytes, Runnable again) {
        return delegate().admits(bytes, again);
    }

    @Override
    default void releaseRequest() {
        delegate().releaseRequest();
    }

    @Override
    default void request(int messages) {
        delegate().request(messages);
    }

    @Override
    default void finish(Status status, Metadata trailers) {
        delegate().finish(status, trailers);
    }

    @Override
    default boolean ended() {
        return delegate().ended();
    }
}
