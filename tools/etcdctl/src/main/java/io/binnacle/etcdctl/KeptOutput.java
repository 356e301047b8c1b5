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
 * What a command prints for another process, in its order, until that one is told to print it: at the end, unless
 * somebody waits for it. A little is told as text with escapes, more lies in files. One thread.
 */
final class KeptOutput implements AutoCloseable {
    private static final int TEXT_BYTES_MAX = 1024; // the shell reads a pipe byte by byte

    private final Path folder;
    private final String name;
    private final Writer answers;
    private final List<Piece> pieces = new ArrayList<>();
    private int made;
    private boolean atOnce;

    /** Files are made in the folder and begin with the name; lines that say what to print go to {@code answers}. */
    KeptOutput(Path folder, String name, Writer answers) {
        this.folder = folder;
        this.name = name;
        this.answers = answers;
    }

    /** From now on what is flushed is told at once. */
    void showAtOnce() {
        atOnce = true;
    }

    /** What went to one of the streams before something went to the other. */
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

        String told() {
            String stream = error ? "err" : "out";
            return to == text ? stream + " " + escaped(text.toByteArray()) : stream + "file " + file;
        }
    }

    /** One of the two streams. */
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

            @Override
            public void flush() throws IOException {
                if (atOnce) tell();
            }
        };
    }

    /** Tells what is kept; whoever is told deletes the files. */
    void tell() throws IOException {
        for (Piece piece : pieces) {
            piece.to.close();
            answers.write(piece.told() + "\n");
        }
        pieces.clear();
        answers.flush();
    }

    /** As {@code printf %b} takes it. */
    private static String escaped(byte[] bytes) {
        StringBuilder text = new StringBuilder(bytes.length);
        for (byte each : bytes) {
            if (each > ' ' && each < 0x7f && each != '\\') {
                text.append((char) each);
            } else {
                // Three digits, or one that follows would count.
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

    /** Deletes files that nobody was told of, or who was told has not printed. */
    static void clean(Path folder) throws IOException {
        try (var files = Files.newDirectoryStream(folder, "printed-*")) {
            for (Path file : files) Files.deleteIfExists(file);
        }
    }

    /** The beginning of the names of a process's files. */
    static String name(long process) {
        return "printed-" + process;
    }
}
