package io.binnacle.archive.format;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.Digests;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.MessageDigest;
import java.time.Instant;
import java.util.Base64;

/** Collects changes, compressed, in a private file, as a delta's name depends on its end. Not thread-safe. */
public final class DeltaWriter implements Closeable {

    /** A multiple of three, so that only the last piece is padded, whose base64 fits the buffer. */
    private static final int PIECE_BYTES = 3 << 13;

    private final FileChannel file;
    private final Codec codec;
    private final MessageDigest digest = Digests.sha256();
    private OutputStream packed;
    private byte[] buffer = new byte[Codec.BUFFER_BYTES];
    private int filled;
    private long drainedBytes;
    private long second = Long.MIN_VALUE;
    private byte[] secondText = {};
    private long events;
    private long first;
    private long last;
    private long firstNanos = Long.MAX_VALUE;
    private long lastNanos = Long.MIN_VALUE;
    private boolean finished;

    /** Set during each write, so that one that failed half way cannot become part of a backup. */
    private boolean torn;

    /** Creates the file. On Unix it has no name, so even a killed process leaves nothing behind. */
    public DeltaWriter(Path directory, Codec codec) throws IOException {
        this.codec = codec;
        codec.load();
        file = FileChannel.open(
                Files.createTempFile(directory, "delta", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        packed = codec.compress(new BufferedOutputStream(Channels.newOutputStream(file)) {
            @Override
            public void close() throws IOException {
                flush();
            }
        });
    }

    /** Adds a change of the last revision or the next. */
    public void add(Change change) throws IOException {
        long revision = change.revision();
        Check.that(!finished, "the delta is finished");
        if (events > 0 && revision != last && revision != last + 1) {
            throw new IOException("revision " + revision + " cannot follow revision " + last + " in a delta");
        }
        beginWrite();
        KeyValue pair = change.pair();
        put(events == 0 ? DeltaSyntax.OPEN : DeltaSyntax.COMMA);
        put(DeltaSyntax.EVENT);
        if (change.delete()) put(DeltaSyntax.DELETE);
        putBase64(DeltaSyntax.KEY, pair.key());
        putUnlessZero(DeltaSyntax.CREATE_REVISION, pair.createRevision());
        putUnlessZero(DeltaSyntax.MOD_REVISION, revision);
        putUnlessZero(DeltaSyntax.VERSION, pair.version());
        if (!pair.value().isEmpty()) putBase64(DeltaSyntax.VALUE, pair.value());
        putUnlessZero(DeltaSyntax.LEASE, pair.lease());
        putTime(change.timeNanos());
        put(DeltaSyntax.EVENT_END);
        if (events++ == 0) first = revision;
        last = revision;
        firstNanos = Math.min(firstNanos, change.timeNanos());
        lastNanos = Math.max(lastNanos, change.timeNanos());
        torn = false;
    }

    private void beginWrite() throws IOException {
        if (torn) throw new IOException("an earlier write to the delta's temporary file failed");
        torn = true;
    }

    private void putBase64(byte[] field, Bytes value) throws IOException {
        put(field);
        for (int at = 0; at < value.length(); at += PIECE_BYTES) {
            int length = Math.min(PIECE_BYTES, value.length() - at);
            put(Base64.getEncoder()
                    .encode(ByteBuffer.wrap(value.array(), value.offset() + at, length))
                    .array());
        }
        put(DeltaSyntax.QUOTE);
    }

    private void putUnlessZero(byte[] field, long number) throws IOException {
        if (number == 0) return;
        put(field);
        put(DeltaSyntax.ascii(Long.toString(number)));
    }

    private void putTime(long nanos) throws IOException {
        long whole = Math.floorDiv(nanos, DeltaSyntax.SECOND_NANOS);
        if (whole != second) {
            second = whole;
            secondText =
                    DeltaSyntax.ascii(Instant.ofEpochSecond(whole).toString().replace("Z", ""));
        }
        put(DeltaSyntax.TIME);
        put(secondText);
        if (buffer.length - filled < DeltaSyntax.NUMBER_BYTES_MAX) drain();
        int fraction = Math.floorMod(nanos, DeltaSyntax.SECOND_NANOS);
        if (fraction != 0) buffer[filled++] = '.';
        for (int unit = DeltaSyntax.SECOND_NANOS / 10; fraction != 0; unit /= 10) {
            buffer[filled++] = (byte) ('0' + fraction / unit);
            fraction %= unit;
        }
        buffer[filled++] = 'Z';
        put(DeltaSyntax.QUOTE);
    }

    private void put(byte[] text) throws IOException {
        if (buffer.length - filled < text.length) drain();
        System.arraycopy(text, 0, buffer, filled, text.length);
        filled += text.length;
    }

    private void drain() throws IOException {
        packed.write(buffer, 0, filled);
        digest.update(buffer, 0, filled);
        drainedBytes += filled;
        filled = 0;
    }

    /** Ends the delta, which must have a change, and frees its memory. May be repeated. */
    public void finish() throws IOException {
        Check.that(events > 0, "a delta cannot be empty");
        if (finished) return;
        beginWrite();
        put(DeltaSyntax.CLOSE);
        drain();
        packed.write(digest.digest());
        packed.close();
        packed = OutputStream.nullOutputStream();
        buffer = new byte[0];
        finished = true;
    }

    /** Ends the delta and writes its compressed bytes. May be repeated. */
    public void writeTo(OutputStream out) throws IOException {
        finish();
        Channels.newInputStream(file.position(0)).transferTo(out);
    }

    /** Ends the delta and returns a new one with its changes after a revision. This one can then only be closed. */
    public DeltaWriter after(long revision, Path directory) throws IOException {
        finish();
        ObjectName name = ObjectName.ofDelta(first, last, Instant.ofEpochSecond(second), codec);
        DeltaWriter rest = new DeltaWriter(directory, codec);
        try (Unpacker in = new Unpacker(name, null, Channels.newInputStream(file.position(0)), unused -> {})) {
            DeltaReader reader = new DeltaReader(in.expand());
            for (Change change; (change = reader.next()) != null; ) {
                if (change.revision() > revision) rest.add(change);
            }
            return rest;
        } catch (IOException failed) {
            rest.close();
            throw failed;
        }
    }

    public long events() {
        return events;
    }

    /** The size so far before compression. */
    public long rawBytes() {
        return drainedBytes + filled + (finished ? Sha256.BYTES : 0);
    }

    /** The first revision; 0 while empty. */
    public long first() {
        return first;
    }

    /** The last revision; 0 while empty. */
    public long last() {
        return last;
    }

    /** The earliest time of a change. */
    public long firstNanos() {
        return firstNanos;
    }

    /** The latest time of a change. */
    public long lastNanos() {
        return lastNanos;
    }

    /** Deletes the file. */
    @Override
    public void close() throws IOException {
        try (file) {
            packed.close();
        } catch (IOException unflushed) {
            // The compressor is closed only to free its memory: nobody will read what it could not write.
        }
    }
}
