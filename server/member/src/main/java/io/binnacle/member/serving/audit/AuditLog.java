package io.binnacle.member.serving.audit;

import io.binnacle.api.audit.AuditRecord;
import io.binnacle.base.Check;
import io.binnacle.base.json.JsonWriter;
import io.binnacle.io.Clock;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.util.Locale;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * The audit log says who changed what. This class queues its records, for one run of a member, and writes each as a
 * line of JSON. Any thread adds records and never waits; one thread drains them.
 *
 * <p>A line with an index accounts for the entries above its {@code after}, up to that index. So a line that is lost
 * anywhere leaves a hole that a reader can see.
 */
public final class AuditLog {
    private static final long NO_INDEX = -1;
    private static final DateTimeFormatter TIME =
            new DateTimeFormatterBuilder().appendInstant(3).toFormatter(Locale.ROOT);

    /**
     * What is recorded.
     *
     * @param skipped the users whose requests for keys and leases are left out
     * @param reads whether reads and watches are recorded too
     */
    public record Scope(Set<String> skipped, boolean reads) {}

    /** Takes whole lines. It may block. */
    @FunctionalInterface
    public interface Output {
        void write(byte[] lines) throws IOException;
    }

    private record Line(long wallMillis, long after, long index, long request, AuditRecord fields) {}

    private final Scope scope;
    private final String run;
    private final Clock clock;
    private final long bytesMax;
    private final Queue<Line> lines = new ConcurrentLinkedQueue<>();
    private final AtomicLong bytes = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private final AtomicLong reopenings = new AtomicLong();
    private volatile @Nullable AuditRecord heading;

    // Of the draining thread.
    private final StringBuilder text = new StringBuilder();
    private long writtenIndex = NO_INDEX;
    private boolean firstBatch;
    private long timeMillis = -1;
    private String time = "";

    /** {@code run} is a random number that tells this process's lines from all others. */
    public AuditLog(Scope scope, long run, Clock clock, long bytesMax) {
        this.scope = scope;
        this.run = Long.toHexString(run);
        this.clock = clock;
        this.bytesMax = bytesMax;
    }

    Scope scope() {
        return scope;
    }

    /** Sets the record that says whose log this is. Call before the first record is added. */
    void headFilesWith(AuditRecord record) {
        heading = record;
    }

    /** A time as the lines have it. */
    static String time(long wallMillis) {
        return TIME.format(Instant.ofEpochMilli(wallMillis));
    }

    /** Adds a record that accounts for entries. */
    void add(long after, long index, long request, AuditRecord record) {
        add(new Line(clock.wallMillis(), after, index, request, record), bytesMax);
    }

    /** Adds the record of a call. Those leave half of the queue to the changes. */
    void add(AuditRecord record) {
        add(new Line(clock.wallMillis(), NO_INDEX, NO_INDEX, 0, record), bytesMax / 2);
    }

    private void add(Line line, long limitBytes) {
        if (bytes.get() >= limitBytes) {
            dropped.incrementAndGet();
            return;
        }
        bytes.addAndGet(line.fields().heapBytes());
        lines.add(line);
    }

    /** The records that a full queue or a failed write has lost. */
    public long dropped() {
        return dropped.get();
    }

    /** How often another program has taken the output's file or its content away. */
    public long reopenings() {
        return reopenings.get();
    }

    public void countReopening() {
        reopenings.incrementAndGet();
    }

    /**
     * The line that an output puts before the lines that it is writing, if they begin a file. It names the index that
     * earlier files have reached. Empty for the first lines, which begin with the start.
     */
    public byte[] heading() {
        AuditRecord record = heading;
        if (firstBatch || record == null) return new byte[0];
        text.setLength(0);
        format(new Line(clock.wallMillis(), writtenIndex, writtenIndex, 0, record));
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }

    /**
     * Makes one write, which ends with the line that reaches {@code batchBytes}. Returns false if nothing was waiting.
     *
     * @throws IOException if the write has failed, and its records are dropped
     */
    public boolean drain(Output output, int batchBytes) throws IOException {
        text.setLength(0);
        firstBatch = writtenIndex == NO_INDEX;
        long reached = writtenIndex;
        int count = 0;
        for (Line line; text.length() < batchBytes && (line = lines.poll()) != null; count++) {
            bytes.addAndGet(-line.fields().heapBytes());
            if (writtenIndex == NO_INDEX) writtenIndex = line.after(); // so that a lost start leaves a gap too
            if (reached != NO_INDEX && line.after() > reached) {
                AuditRecord gap =
                        new AuditRecord("gap").with("first", reached + 1).with("last", line.after());
                format(new Line(line.wallMillis(), NO_INDEX, NO_INDEX, 0, gap));
            }
            reached = Math.max(reached, line.index());
            format(line);
        }
        if (count == 0) return false;
        Check.that(bytes.get() >= 0, "more bytes have left the queue than entered it");
        try {
            output.write(text.toString().getBytes(StandardCharsets.US_ASCII));
        } catch (IOException failed) {
            dropped.addAndGet(count);
            throw failed;
        }
        writtenIndex = reached;
        return true;
    }

    private void format(Line line) {
        if (line.wallMillis() != timeMillis) {
            timeMillis = line.wallMillis();
            time = time(timeMillis);
        }
        JsonWriter json = new JsonWriter(text).withoutHtmlEscapes().open('{').field("time", time);
        if (line.index() != NO_INDEX) {
            json.field("index", line.index());
            if (line.after() != line.index() - 1) json.field("after", line.after());
        }
        line.fields().write(json);
        if (line.request() != 0) json.field("request", Long.toHexString(line.request()));
        json.field("run", run).close('}');
        text.append('\n');
    }
}
