package io.binnacle.mvcc;

import io.binnacle.base.Bytes;

/**
 * The encoded fields of a response message after its header (field 1). The total length is known up front. Use from one
 * thread at a time. Close it when finished or abandoned, since it may pin a view.
 */
public sealed interface ResponseBody extends AutoCloseable permits ResponseBody.Whole, RangeBody {

    static ResponseBody empty() {
        return new Whole(Bytes.EMPTY);
    }

    long lengthBytes();

    /** The next chunk, of 1 to {@code maxBytes} bytes; empty once the body is exhausted. */
    Bytes next(int maxBytes);

    /** What a body that is produced on demand keeps in memory now: one stored value, and the order of a sort. */
    default int loadedBytes() {
        return 0;
    }

    /** Releases any held resources. Idempotent. */
    @Override
    void close();

    /** A fully buffered body. Hot paths can use {@code bytes} directly and need not close it. */
    final class Whole implements ResponseBody {
        private final Bytes bytes;
        private int given;

        public Whole(Bytes bytes) {
            this.bytes = bytes;
        }

        public Bytes bytes() {
            return bytes;
        }

        @Override
        public long lengthBytes() {
            return bytes.length();
        }

        @Override
        public Bytes next(int maxBytes) {
            int from = given;
            given = Math.min(bytes.length(), from + maxBytes);
            return bytes.slice(from, given);
        }

        @Override
        public void close() {}
    }
}
