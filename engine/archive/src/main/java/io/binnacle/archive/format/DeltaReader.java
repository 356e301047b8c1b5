package io.binnacle.archive.format;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Digests;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * Reads a delta's changes, holding one value at a time. The hash comes last, so the changes can be trusted only once
 * {@link #next} has returned null. Not thread-safe.
 */
public final class DeltaReader implements Closeable {
    private static final int STRING_BYTES_MAX = 256 << 20;

    private final Unpacker in;
    private final MessageDigest digest = Digests.sha256();
    private byte[] buffer = new byte[Codec.BUFFER_BYTES];
    private int at;
    private int end;
    private long hashedBytes;
    private byte[] secondText = {};
    private long second;
    private long revision;
    private boolean begun;
    private boolean ended;

    /** Takes over an object that is being decrypted and expanded. */
    public DeltaReader(Unpacker in) {
        this.in = in;
        revision = in.name().first() - 1;
    }

    /** The next change, or null once the delta has proved whole and to hold the revisions in its name. */
    public @Nullable Change next() throws IOException {
        if (ended) return null;
        if (begun && skip(DeltaSyntax.CLOSE)) {
            finish();
            return null;
        }
        expect(begun ? DeltaSyntax.COMMA : DeltaSyntax.OPEN);
        expect(DeltaSyntax.EVENT);
        boolean delete = skip(DeltaSyntax.DELETE);
        expect(DeltaSyntax.KEY);
        Bytes key = base64();
        long created = number(DeltaSyntax.CREATE_REVISION);
        long modified = number(DeltaSyntax.MOD_REVISION);
        long version = number(DeltaSyntax.VERSION);
        Bytes value = skip(DeltaSyntax.VALUE) ? base64() : Bytes.EMPTY;
        long lease = number(DeltaSyntax.LEASE);
        expect(DeltaSyntax.TIME);
        long nanos = time();
        expect(DeltaSyntax.EVENT_END);
        if (modified != revision + 1 && !(begun && modified == revision)) {
            throw in.damaged("it has revision " + modified + " where " + (revision + 1) + " is due");
        }
        if (modified > in.name().last()) throw in.damaged("it has revision " + modified + ", beyond its name");
        revision = modified;
        begun = true;
        return new Change(delete, new KeyValue(key, created, modified, version, value, lease), nanos);
    }

    private void finish() throws IOException {
        refill();
        if (!Bytes.of(digest.digest()).equals(Bytes.of(buffer, 0, end))) {
            throw in.damaged("its content does not match its SHA-256");
        }
        if (revision != in.name().last()) throw in.damaged("it ends early, at revision " + revision);
        ended = true;
    }

    private void expect(byte[] text) throws IOException {
        if (!skip(text)) throw invalid("JSON");
    }

    private boolean skip(byte[] text) throws IOException {
        if (end - at < text.length) refill();
        if (!startsWith(text)) return false;
        at += text.length;
        return true;
    }

    private boolean startsWith(byte[] text) {
        return end - at >= text.length && Arrays.equals(buffer, at, at + text.length, text, 0, text.length);
    }

    /** The value of a field, which is left out when zero. */
    private long number(byte[] field) throws IOException {
        if (!skip(field)) return 0;
        if (end - at <= DeltaSyntax.NUMBER_BYTES_MAX) refill();
        boolean negative = at < end && buffer[at] == '-';
        if (negative) at++;
        if (!atDigit()) throw invalid("number");
        long number = 0;
        while (atDigit()) number = number * 10 + (buffer[at++] - '0');
        return negative ? -number : number;
    }

    private boolean atDigit() {
        return at < end && buffer[at] >= '0' && buffer[at] <= '9';
    }

    private Bytes base64() throws IOException {
        int quote = closingQuote();
        try {
            ByteBuffer decoded = Base64.getDecoder().decode(ByteBuffer.wrap(buffer, at, quote - at));
            at = quote + 1;
            return Bytes.of(decoded.array(), 0, decoded.limit());
        } catch (IllegalArgumentException malformed) {
            throw invalid("base64");
        }
    }

    private long time() throws IOException {
        int quote = closingQuote();
        if (quote - at <= DeltaSyntax.SECOND_BYTES) throw invalid("time");
        try {
            if (!begun || !startsWith(secondText)) {
                secondText = Arrays.copyOfRange(buffer, at, at + DeltaSyntax.SECOND_BYTES);
                second = LocalDateTime.parse(text(DeltaSyntax.SECOND_BYTES)).toEpochSecond(ZoneOffset.UTC);
            }
            at += DeltaSyntax.SECOND_BYTES;
            int fraction = 0;
            if (buffer[at] == '.') at++;
            for (int unit = DeltaSyntax.SECOND_NANOS / 10; atDigit(); unit /= 10) {
                fraction += unit * (buffer[at++] - '0');
            }
            int offset = buffer[at] == 'Z' ? 0 : ZoneOffset.of(text(quote - at)).getTotalSeconds();
            at = quote + 1;
            return (second - offset) * DeltaSyntax.SECOND_NANOS + fraction;
        } catch (DateTimeException malformed) {
            throw invalid("time");
        }
    }

    private String text(int length) {
        return new String(buffer, at, length, StandardCharsets.US_ASCII);
    }

    /** Brings the rest of a string into the buffer and finds its end. */
    private int closingQuote() throws IOException {
        for (int scanned = 0; scanned < STRING_BYTES_MAX; ) {
            for (int i = at + scanned; i < end; i++) {
                if (buffer[i] == '"') return i;
            }
            scanned = end - at;
            if (scanned == buffer.length) {
                // Do not grow for a run of zeros or other garbage.
                if (buffer[end - 1] < '+') break;
                buffer = Arrays.copyOf(buffer, 2 * scanned);
            }
            refill();
            if (end == scanned) throw in.damaged("it is cut short after revision " + revision);
        }
        throw invalid("string");
    }

    /** Hashes and drops what has been parsed, and fills the buffer. */
    private void refill() throws IOException {
        digest.update(buffer, 0, at);
        hashedBytes += at;
        System.arraycopy(buffer, at, buffer, 0, end - at);
        end -= at;
        at = 0;
        end += in.read(buffer, end, buffer.length - end);
    }

    private DamagedObject invalid(String what) {
        return in.damaged(
                "invalid " + what + " at unpacked byte " + (hashedBytes + at) + ", after revision " + revision);
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
