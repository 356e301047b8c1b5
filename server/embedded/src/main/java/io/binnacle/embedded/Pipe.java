package io.binnacle.embedded;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;

/**
 * Carries messages between a program and its child JVM. A message is a list of words. One thread reads, and any may
 * write.
 *
 * <p>A request begins with its number and {@link #OPEN}, {@link #PERFORM} or {@link #FORGET}. Its reply begins with
 * that number and {@link #DONE}, {@link #BAD_ARGUMENT} or {@link #FAILED}. The child also sends {@link #LOG} lines.
 */
final class Pipe {

    static final String OPEN = "open";
    static final String PERFORM = "perform";
    static final String FORGET = "forget";
    static final String DONE = "done";
    static final String BAD_ARGUMENT = "bad argument";
    static final String FAILED = "failed";
    static final String LOG = "log";

    /** Text that a JVM prints by mistake reads as a larger count. */
    private static final int COUNT_MAX = 1 << 26;

    private final DataInputStream in;
    private final DataOutputStream out;

    /** Both streams must be buffered. */
    Pipe(InputStream in, OutputStream out) {
        this.in = new DataInputStream(in);
        this.out = new DataOutputStream(out);
    }

    synchronized void write(Collection<String> words) throws IOException {
        out.writeInt(words.size());
        for (String word : words) {
            byte[] bytes = word.getBytes(StandardCharsets.UTF_8);
            out.writeInt(bytes.length);
            out.write(bytes);
        }
        out.flush();
    }

    /** Throws once the other side has ended. */
    Deque<String> read() throws IOException {
        Deque<String> words = new ArrayDeque<>();
        for (int left = count(); left > 0; left--) {
            byte[] bytes = new byte[count()];
            in.readFully(bytes);
            words.add(new String(bytes, StandardCharsets.UTF_8));
        }
        return words;
    }

    private int count() throws IOException {
        int count = in.readInt();
        if (count < 0 || count > COUNT_MAX) throw new IOException("unexpected output");
        return count;
    }
}
