package io.binnacle.etcdctl;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Buffers a command's output, in order, for the process it runs for to print at the end. Small output is sent as
 * escaped text; larger output goes through files. Not thread-safe.
 */
final class KeptOutput implements AutoCloseable {
    private static final int TEXT_BYTES_MAX = 1024; // the shell reads a pipe byte by byte

    private final Path folder;
    private final String name;
    private final Writer answers;
    private final List<Piece> pieces = new ArrayList<>();
    private int made;

    /**
     * Files are created in the given directory with the name as prefix. Print instructions are written to
     * {@code answers}.
     */
    KeptOutput(Path folder, String name, Writer answers) {
        this.folder = folder;
        this.name = name;
        this.answers = answers;
    }

    /** Whether the command has printed anything. */
    boolean hasAny() {
        return !pieces.isEmpty();
    }

    /** A run of output to one stream, uninterrupted by output to the other. */
    @SuppressWarnings("ReferenceEquality") // it writes to one of two streams
    private final class Piece {
        final boolean error;
        final ByteArrayOutputStream text = new ByteArrayOutputStream();
        final Path file = folder.resolve(name + "." + made++);
        OutputStream to = text;

        Piece(boolean error) {
            this.error = error;
        }

        void write(byte[] bytes, int from, int length) throws IOException {
            if (to == text && text.size() + length > TEXT_BYTES_MAX) {
                to = Files.newOutputStream(file);
                text.writeTo(to);
            }
            to.write(bytes, from, length);
        }

        String instruction() {
            String stream = error ? "err" : "out";
            return to == text ? stream + " " + escaped(text.toByteArray()) : stream + "file " + file;
        }
    }

    OutputStream stream(boolean error) {
        return new OutputStream() {
            @Override
            public void write(int single) throws IOException {
                write(new byte[] {(byte) single}, 0, 1);
            }

            @Override
            public void write(byte[] bytes, int from, int length) throws IOException {
                if (pieces.isEmpty() || pieces.getLast().error != error) pieces.add(new Piece(error));
                pieces.getLast().write(bytes, from, length);
            }
        };
    }

    /** Sends the buffered output. The recipient deletes the files. */
    void tell() throws IOException {
        for (Piece piece : pieces) {
            piece.to.close();
            answers.write(piece.instruction() + "\n");
        }
        pieces.clear();
        answers.flush();
    }

    /** Escapes bytes for {@code printf %b}. */
    private static String escaped(byte[] bytes) {
        StringBuilder text = new StringBuilder(bytes.length);
        for (byte each : bytes) {
            if (each > ' ' && each < 0x7f && each != '\\') {
                text.append((char) each);
            } else {
                // Always three digits, so that a following digit is not read as part of the escape.
                text.append("\\0")
                        .append((each & 0xff) >>> 6)
                        .append(each >>> 3 & 7)
                        .append(each & 7);
            }
        }
        return text.toString();
    }

    @Override
    public void close() throws IOException {
        for (Piece piece : pieces) piece.to.close();
    }

    /** Deletes leftover files that were never handed over or never printed. */
    static void clean(Path folder) throws IOException {
        try (var files = Files.newDirectoryStream(folder, "printed-*")) {
            for (Path file : files) Files.deleteIfExists(file);
        }
    }

    /** The file name prefix for a process. */
    static String name(long process) {
        return "printed-" + process;
    }
}
