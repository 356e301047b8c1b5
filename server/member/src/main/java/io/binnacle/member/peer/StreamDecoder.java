package io.binnacle.member.peer;

import io.binnacle.base.Bytes;

/** Reads one stream piece by piece, however the pieces were cut. One thread at a time; of no use after an error. */
sealed interface StreamDecoder permits AppendDecoder, MessageDecoder {

    /** The longest message that is taken, in bytes; etcd's own bound. */
    long MESSAGE_BYTES_MAX = 512L << 20;

    /**
     * Takes the next bytes and hands on what is complete.
     *
     * @throws BadFrame if this is not such a stream
     */
    void feed(Bytes bytes) throws BadFrame;
}
