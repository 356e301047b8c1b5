package io.binnacle.toolkit.store;

import io.binnacle.archive.format.Keyring;
import io.binnacle.base.Check;
import io.binnacle.base.TextFile;
import io.binnacle.base.text.GoDuration;
import io.binnacle.command.Console;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Gets the encryption keys from an operator's shell command, and again when they have aged. Thread-safe. */
final class KeyCommand implements Keyring.Source {
    static final Duration TIMEOUT = Duration.ofSeconds(30);
    static final Duration AGE_MAX = Duration.ofMinutes(5);

    private static final int OUTPUT_BYTES_MAX = 64 << 10;

    private final String flag;
    private final ProcessBuilder command;
    private final Duration timeout;
    private final InstantSource clock;
    private Keyring keys = Keyring.NONE;
    private Instant expires = Instant.MIN;

    /** Errors name the flag only: the command line and whatever it prints may hold secrets. */
    KeyCommand(String flag, String line, Console console, Duration timeout, InstantSource clock) {
        this.flag = flag;
        this.timeout = timeout;
        this.clock = clock;
        command = new ProcessBuilder("/bin/sh", "-c", line)
                .directory(console.directory().toAbsolutePath().toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        command.environment().clear();
        command.environment().putAll(console.environment());
    }

    @Override
    public synchronized Keyring keys() throws IOException {
        if (!clock.instant().isBefore(expires)) {
            keys = Keyring.parse(run(), "the output of " + flag);
            expires = clock.instant().plus(AGE_MAX);
        }
        return keys;
    }

    private String run() throws IOException {
        Process process = command.start();
        try {
            FutureTask<String> output = new FutureTask<>(() -> output(process));
            Thread.ofPlatform().name("key-command").daemon().start(output);
            return output.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw new IOException(
                    flag + " failed: " + Check.present(failed.getCause()).getMessage(), failed);
        } catch (TimeoutException late) {
            throw new IOException(flag + " did not finish in " + GoDuration.format(timeout.toNanos()), late);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted while waiting for " + flag);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.toHandle().destroyForcibly();
        }
    }

    private static String output(Process process) throws IOException, InterruptedException {
        process.getOutputStream().close();
        try (InputStream in = process.getInputStream()) {
            byte[] text = in.readNBytes(OUTPUT_BYTES_MAX + 1);
            if (text.length > OUTPUT_BYTES_MAX) throw new IOException("it printed more than 64 KiB");
            int exit = process.waitFor();
            if (exit != 0) throw new IOException("exit code " + exit + "; run it by hand to see why");
            return TextFile.decode(text, "its output");
        }
    }
}
