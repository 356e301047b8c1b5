package io.binnacle.etcd.log;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Standard output or error, honouring any redirection by the host program. A PrintStream's error flag is permanent, so
 * after a failure a new stream is opened on the process's own file descriptor.
 */
final class StandardStream implements LineOutput {

    private final FileDescriptor descriptor;
    private final Supplier<PrintStream> shared;
    private @Nullable PrintStream own;

    StandardStream(FileDescriptor descriptor, Supplier<PrintStream> shared) {
        this.descriptor = descriptor;
        this.shared = shared;
    }

    @Override
    public void write(byte[] line) throws IOException {
        PrintStream to = own == null ? shared.get() : own;
        to.write(line, 0, line.length);
        if (!to.checkError()) return;
        own = new PrintStream(new FileOutputStream(descriptor));
        throw new IOException("failed to write a log line");
    }
}
