package io.binnacle.client.etcd;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;

/**
 * An API method.
 *
 * @param <Q> the request type
 * @param <R> the response type
 * @param path {@code /package.Service/Method}
 * @param replies the response parser
 * @param repeatable whether a call is retried when the first attempt's outcome is unknown
 */
@SuppressWarnings("UnusedTypeParameter") // constrains the request type
public record Method<Q extends MessageLite, R extends MessageLite>(String path, Parser<R> replies, boolean repeatable) {
    private static final String PACKAGE = "/etcdserverpb.";

    /**
     * A method that is read-only or harmless to repeat; a duplicate lease, for example, simply expires. etcd's client
     * retries the same methods.
     */
    static <Q extends MessageLite, R extends MessageLite> Method<Q, R> repeatable(String name, Parser<R> replies) {
        return new Method<>(PACKAGE + name, replies, true);
    }

    /** A method that is executed at most once. */
    static <Q extends MessageLite, R extends MessageLite> Method<Q, R> once(String name, Parser<R> replies) {
        return new Method<>(PACKAGE + name, replies, false);
    }

    /** Parses a response, which takes ownership of the bytes. */
    R reply(byte[] bytes) throws InvalidProtocolBufferException {
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        in.enableAliasing(true);
        return replies.parseFrom(in);
    }
}
