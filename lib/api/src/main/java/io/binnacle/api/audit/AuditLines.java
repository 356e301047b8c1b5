package io.binnacle.api.audit;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.InterruptedIOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the lines that a member wrote, also out of Docker's JSON log and the CRI's log format. Those split a long line
 * into parts, between which the other stream may write. One thread uses it, for one input.
 */
public final class AuditLines {
    /** More than a transaction's 1,024 steps take, each with two keys that are escaped in full. */
    private static final int LINE_CHARS_MAX = 2 << 20;

    private static final int CHUNK_CHARS = 64 << 10;

    /** No record has a field of this name, and quotes in keys are escaped. */
    private static final String DOCKER = "{\"log\":";

    /** The time, the stream, and tags that begin with P for a part or F for a line's end. */
    private static final Pattern CRI = Pattern.compile("\\S+ (stdout|stderr) ([PF])(?::\\S*)?(?: |$)");

    private final Predicate<String> lines;
    private final StringBuilder unfinished = new StringBuilder();
    private final StringBuilder parts = new StringBuilder();
    private boolean accepted;

    private AuditLines(Predicate<String> lines) {
        this.lines = lines;
    }

    /** Passes on each line, and returns whether any was accepted. Leaves the stream open. */
    public static boolean read(InputStream in, Predicate<String> lines) throws IOException {
        AuditLines reading = new AuditLines(lines);
        reading.split(new InputStreamReader(in, StandardCharsets.UTF_8));
        return reading.accepted;
    }

    private void split(Reader in) throws IOException {
        char[] chunk = new char[CHUNK_CHARS];
        for (int count; (count = in.read(chunk)) >= 0; ) {
            if (Thread.currentThread().isInterrupted()) throw new InterruptedIOException("interrupted");
            int start = 0;
            for (int at = 0; at < count; at++) {
                if (chunk[at] != '\n' && chunk[at] != '\r') continue;
                unwrap(take(unfinished.append(chunk, start, at - start)));
                start = at + 1;
            }
            bound(unfinished.append(chunk, start, count - start));
        }
        unwrap(take(unfinished));
    }

    private void unwrap(String line) {
        if (line.isEmpty()) return;
        Matcher cri = CRI.matcher(line);
        if (cri.lookingAt()) {
            join(cri.group(1), line.substring(cri.end()), cri.group(2).equals("F"));
        } else if (line.contains(DOCKER)) {
            unwrapDocker(line.substring(line.lastIndexOf(DOCKER)));
        } else {
            accepted |= lines.test(line);
        }
    }

    private void unwrapDocker(String line) {
        try {
            Json entry = Json.parse(Bytes.utf8(line));
            String part = entry.get("log").text();
            join(entry.get("stream").text(), part, part.endsWith("\n"));
        } catch (BadJson damaged) {
            parts.setLength(0); // what is left of its line might look whole
        }
    }

    /** A member writes no record to standard error. */
    private void join(String stream, String part, boolean last) {
        if (stream.equals("stderr")) return;
        bound(parts.append(part));
        if (last) accepted |= lines.test(take(parts));
    }

    /** Of an overlong line only the end is kept, since a record may follow the zeros that a crash has left. */
    private static void bound(StringBuilder line) {
        if (line.length() > 2 * LINE_CHARS_MAX) line.delete(0, line.length() - LINE_CHARS_MAX);
    }

    private static String take(StringBuilder line) {
        String text = line.toString();
        line.setLength(0);
        return text;
    }
}
