package io.binnacle.etcd.log;

import io.binnacle.base.FileFault;
import io.binnacle.base.Threads;
import io.binnacle.member.serving.audit.AuditLog;
import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that writes the audit log. It also opens the file, so that no disk or pipe can hold up a start. */
public final class AuditWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AuditWriter.class);

    /** The thread polls, so that no change pays for waking it. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    private static final long WAIT_MILLIS_MAX = 1_000;
    private static final int FILE_BATCH_BYTES = 64 << 10;

    /** A pipe keeps up to 4 KiB together, and the member's own log may share it. */
    private static final int STREAM_BATCH_BYTES = 2 << 10;

    private final AuditLog log;
    private final String target;
    private final LogRotation rotation;
    private final boolean toStdout;
    private final Thread thread = Threads.platform("audit", LOG::error).daemon().unstarted(this::run);
    /** Completes when the next drain to begin has ended. */
    private volatile CompletableFuture<Void> nextDrain = new CompletableFuture<>();

    private volatile boolean closed;
    private @Nullable LineOutput output;
    private boolean failing;

    /** {@code target} is a file or {@code stdout}. */
    public AuditWriter(AuditLog log, String target, LogRotation rotation) {
        this.log = log;
        this.target = target;
        this.rotation = rotation;
        this.toStdout = target.equals("stdout") || target.equals("/dev/stdout");
    }

    public AuditLog log() {
        return log;
    }

    public void start() {
        thread.start();
    }

    private void run() {
        while (!closed) {
            drain();
            LockSupport.parkNanos(POLL_NANOS);
        }
        drain();
        try {
            if (output != null) output.close();
        } catch (IOException failed) {
            warn(failed);
        }
    }

    private void drain() {
        CompletableFuture<Void> drained = nextDrain;
        nextDrain = new CompletableFuture<>();
        try {
            while (log.drain(this::write, toStdout ? STREAM_BATCH_BYTES : FILE_BATCH_BYTES)) failing = false;
        } catch (IOException failed) {
            if (!failing) warn(failed);
            failing = true;
        }
        drained.complete(null);
    }

    private void write(byte[] lines) throws IOException {
        if (output == null) {
            output = toStdout
                    ? new StandardStream(FileDescriptor.out, () -> System.out)
                    : new AuditFile(Path.of(target), rotation, log::heading, log::countReopening);
        }
        output.write(lines);
    }

    private void warn(IOException failed) {
        LOG.atWarn()
                .addKeyValue("path", target)
                .addKeyValue("error", FileFault.reason(failed))
                .log("failed to write the audit log; records are dropped until that works again");
    }

    /** Waits until the records so far are written, but gives up on an output that is stuck. */
    public void flush() {
        nextDrain
                .copy()
                .completeOnTimeout(null, WAIT_MILLIS_MAX, TimeUnit.MILLISECONDS)
                .join();
    }

    /** Writes what is left, but gives up on an output that is stuck. */
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(WAIT_MILLIS_MAX);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
