package io.binnacle.etcdctl;

import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** Standard input of another process, opened when it is first read. One thread. */
final class BorrowedInput extends InputStream {
    /** It cannot be read from here; nothing was. */
    static final class Refused extends RuntimeException {
        private static final long serialVersionUID = 1;

        Refused() {
            super("the input belongs to another process", null, false, false);
        }
    }

    private final ProcessHandle owner;
    private final Path descriptor;
    private final Runnable conversation;
    private @Nullable InputStream stream;

    /** {@code conversation} hears when one begins. */
    BorrowedInput(ProcessHandle owner, Path descriptor, Runnable conversation) {
        this.owner = owner;
        this.descriptor = descriptor;
        this.conversation = conversation;
    }

    /** From now on what the command prints asks for what it reads. */
    void converse() throws IOException {
        stream();
        conversation.run();
    }

    private InputStream stream() throws IOException {
        if (stream == null) {
            if (Files.isRegularFile(descriptor)) {
                throw new Refused(); // its process would not see how far it was read
            }
            FileChannel channel = FileChannel.open(descriptor);
            stream = Channels.newInputStream(channel);
            // or who writes to a pipe would not hear that its reader is gone
            var _ = owner.onExit().thenRun(() -> close(channel));
        }
        return stream;
    }

    private static void close(FileChannel channel) {
        try {
            channel.close();
        } catch (IOException _) {
            return; // nobody reads it any more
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
