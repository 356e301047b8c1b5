package io.binnacle.member.replication.transport.http;

import io.binnacle.base.Bytes;

/**
 * Decodes one stream incrementally, regardless of chunk boundaries. Use from one thread at a time; unusable after an
 * error.
 */
public sealed interface StreamDecoder permits AppendDecoder, MessageDecoder {

    /** Maximum message size in bytes, as in etcd. */
    long MESSAGE_BYTES_MAX = 512L << 20;

    /**
     * Consumes the next chunk and emits any complete messages.
     *
     * @throws BadFrame if the stream is malformed
     */
    void feed(Bytes bytes) throws BadFrame;
}
