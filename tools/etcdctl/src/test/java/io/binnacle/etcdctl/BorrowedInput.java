package io.binnacle.etcdctl;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Another process's standard input, opened on first read. Not thread-safe. */
final class BorrowedInput extends InputStream {
    /** Thrown if the input cannot be read from this process. Nothing has been consumed. */
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refused() {
            super("the input belongs to another process", null, false, false);
        }
    }

    private final ProcessHandle owner;
    private final Path descriptor;
    private final BooleanSupplier prompted;
    private @Nullable InputStream stream;

    /** {@code prompted} says whether the command has printed something, such as a request for a password. */
    BorrowedInput(ProcessHandle owner, Path descriptor, BooleanSupplier prompted) {
        this.owner = owner;
        this.descriptor = descriptor;
        this.prompted = prompted;
    }

    private InputStream stream() throws IOException {
        if (stream == null) {
            if (prompted.getAsBoolean()) throw new Refused(); // a dialogue needs the owner's terminal
            if (Files.isRegularFile(descriptor)) {
                throw new Refused(); // the owner's file offset would not advance
            }
            FileChannel channel = FileChannel.open(descriptor);
            stream = Channels.newInputStream(channel);
            // so that a pipe's writer notices its reader is gone
            var _ = owner.onExit().thenRun(() -> close(channel));
        }
        return stream;
    }

    private static void close(FileChannel channel) {
        try {
            channel.close();
        } catch (IOException _) {
            return; // no longer being read
        }
    }

    @Override
    public int read() throws IOException {
        return stream().read();
    }

    @Override
    public int read(byte[] into, int from, int length) throws IOException {
        return stream().read(into, from, length);
    }

    @Override
    public void close() throws IOException {
        if (stream != null) stream.close();
    }
}
