package io.binnacle.etcdctl;

import com.google.protobuf.CodedInputStream;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import com.google.protobuf.UnsafeByteOperations;

/**
 * A method of an API.
 *
 * @param <Q> its requests
 * @param <R> its replies
 * @param path {@code /package.Service/Method}
 * @param replies reads replies
 * @param repeatable whether a call is repeated when nobody can tell whether the first one was carried out
 */
@SuppressWarnings("UnusedTypeParameter") // says which requests go with it
record Method<Q extends MessageLite, R extends MessageLite>(String path, Parser<R> replies, boolean repeatable) {
    private static final String PACKAGE = "/etcdserverpb.";

    /**
     * One that changes nothing, or where twice does no harm: a lease granted twice expires by itself. etcd's client
     * repeats the same ones.
     */
    static <Q extends MessageLite, R extends MessageLite> Method<Q, R> repeatable(String name, Parser<R> replies) {
        return new Method<>(PACKAGE + name, replies, true);
    }

    /** One that is carried out at most once. */
    static <Q extends MessageLite, R extends MessageLite> Method<Q, R> once(String name, Parser<R> replies) {
        return new Method<>(PACKAGE + name, replies, false);
    }

    /** The reply of these bytes, which belong to it from now on. */
    R reply(byte[] bytes) throws InvalidProtocolBufferException {
        CodedInputStream in = UnsafeByteOperations.unsafeWrap(bytes).newCodedInput();
        in.enableAliasing(true);
        return replies.parseFrom(in);
    }
}
