package io.binnacle.archive.format;

import io.binnacle.objects.BulkInput;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** LZW with codes of 9 to 12 bits, least significant bit first, and no header. */
final class Lzw {
    private static final int CLEAR = 256;
    private static final int END = 257;
    private static final int CODE_MAX = 4095;
    private static final int NO_CODE = -1;

    private Lzw() {}

    /** A code has just enough bits for the highest one in use. */
    private static int width(int highest) {
        return Integer.SIZE - Integer.numberOfLeadingZeros(highest);
    }

    static final class Encoder extends OutputStream {
        private final OutputStream out;

        /** The code of each phrase, indexed by the code of its prefix and its last byte; 0 for none. */
        private final short[] codes = new short[(CODE_MAX + 1) << 8];

        /** Where each code is in {@link #codes}, for clearing. */
        private final int[] slots = new int[CODE_MAX + 1];

        private int highest = END;
        private int phrase = NO_CODE;
        private int bits;
        private int bitCount;
        private boolean closed;

        Encoder(OutputStream out) throws IOException {
            this.out = out;
            emit(CLEAR);
        }

        @Override
        public void write(byte[] from, int offset, int length) throws IOException {
            for (int i = 0; i < length; i++) write(from[offset + i]);
        }

        @Override
        public void write(int one) throws IOException {
            int next = one & 0xff;
            if (phrase != NO_CODE) {
                int slot = phrase << 8 | next;
                if (codes[slot] == 0) {
                    endPhrase(slot);
                } else {
                    next = codes[slot];
                }
            }
            phrase = next;
        }

        private void endPhrase(int slot) throws IOException {
            emit(phrase);
            slots[++highest] = slot;
            codes[slot] = (short) highest;
            if (highest < CODE_MAX) return;
            emit(CLEAR);
            while (highest > END) codes[slots[highest--]] = 0;
        }

        private void emit(int code) throws IOException {
            bits |= code << bitCount;
            for (bitCount += width(highest); bitCount >= 8; bitCount -= 8) {
                out.write(bits);
                bits >>>= 8;
            }
        }

        @Override
        public void close() throws IOException {
            if (closed) return;
            closed = true;
            try (out) {
                if (phrase != NO_CODE) endPhrase(0);
                emit(END);
                if (bitCount > 0) out.write(bits);
            }
        }
    }

    static final class Decoder extends BulkInput {
        private final InputStream in;
        private final int[] prefixes = new int[CODE_MAX + 1];
        private final byte[] lastBytes = new byte[CODE_MAX + 1];

        /** The current phrase, filled from the end. */
        private final byte[] phrase = new byte[CODE_MAX + 1];

        private int at = phrase.length;
        private int highest = END;
        private byte firstByte;
        private int bits;
        private int bitCount;
        private boolean ended;

        Decoder(InputStream in) {
            this.in = in;
        }

        @Override
        protected int readSome(byte[] to, int offset, int length) throws IOException {
            int done = 0;
            while (done < length && !ended) {
                if (at == phrase.length) decode(code());
                int count = Math.min(length - done, phrase.length - at);
                System.arraycopy(phrase, at, to, offset + done, count);
                at += count;
                done += count;
            }
            return done == 0 ? -1 : done;
        }

        private void decode(int code) throws IOException {
            if (code == CLEAR) {
                highest = END;
            } else if (code == END) {
                if (bits != 0 || in.read() >= 0) throw new IOException("bytes follow the compressed data");
                ended = true;
            } else {
                if (code > highest || highest == CODE_MAX) throw new IOException("invalid LZW code");
                // The highest code ends with the first byte of this phrase, which may be that code itself.
                lastBytes[highest] = firstByte;
                int link = code;
                for (; link > END; link = prefixes[link]) phrase[--at] = lastBytes[link];
                firstByte = (byte) link;
                phrase[--at] = firstByte;
                lastBytes[highest] = firstByte;
                prefixes[++highest] = code;
            }
        }

        private int code() throws IOException {
            int width = width(highest);
            for (; bitCount < width; bitCount += 8) {
                int next = in.read();
                if (next < 0) throw new EOFException();
                bits |= next << bitCount;
            }
            int code = bits & ((1 << width) - 1);
            bits >>>= width;
            bitCount -= width;
            return code;
        }
    }
}
