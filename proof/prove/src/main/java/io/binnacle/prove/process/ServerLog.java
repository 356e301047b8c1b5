package io.binnacle.prove.process;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The most recent lines of a server's output, filled by a thread of its own. Thread-safe. */
public final class ServerLog {
    private static final int LINES_MAX = 4000;
    private static final long END_SECONDS_MAX = 5;
    private static final Duration LINE_MAX = Duration.ofMinutes(1);

    private final Deque<String> lines = new ArrayDeque<>(); // guarded by itself; at most LINES_MAX
    private final CompletableFuture<String> ready = new CompletableFuture<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();

    private ServerLog() {}

    static ServerLog follow(InputStream output) {
        ServerLog log = new ServerLog();
        Thread.ofPlatform().daemon().name("server-log").start(() -> log.readAll(output));
        return log;
    }

    private void readAll(InputStream output) {
        try (BufferedReader reader = new BufferedReader(new InputStreamReader(output, StandardCharsets.UTF_8))) {
            for (String line = reader.readLine(); line != null; line = reader.readLine()) add(line);
        } catch (IOException e) {
            add("(output ended: " + e.getMessage() + ")"); // a kill breaks the pipe; lines already read are kept
        } finally {
            ended.complete("");
        }
    }

    private void add(String line) {
        synchronized (lines) {
            if (lines.size() == LINES_MAX) lines.removeFirst();
            lines.addLast(line);
        }
        if (line.contains("ready to serve client requests")
                || line.contains("serving client traffic")
                || line.contains("started gRPC proxy")) {
            ready.complete(line);
        }
    }

    /** Returns whether the server reported that it serves, before its output ended and before the timeout. */
    boolean awaitReady(Duration most) {
        try {
            CompletableFuture.anyOf(ready, ended).get(most.toMillis(), TimeUnit.MILLISECONDS);
            return ready.isDone();
        } catch (TimeoutException silent) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("reading a log", e);
        } catch (InterruptedException e) {
            throw Waiting.interrupted(e);
        }
    }

    /**
     * Waits until the last line of an exited process has been read. Does not wait for a child that keeps the pipe open.
     */
    void awaitEnd() throws InterruptedException {
        try {
            ended.get(END_SECONDS_MAX, TimeUnit.SECONDS);
        } catch (TimeoutException someoneElseHoldsThePipe) {
            add("(output not ended after " + END_SECONDS_MAX + " s)");
        } catch (ExecutionException e) {
            throw new IllegalStateException("reading a log", e);
        }
    }

    /** The newest lines, at most 4000. */
    public List<String> lines() {
        synchronized (lines) {
            return new ArrayList<>(lines);
        }
    }

    public String tail(int count) {
        List<String> all = lines();
        return String.join("\n", all.subList(Math.max(0, all.size() - count), all.size()));
    }

    /** Whether any retained line contains the text. */
    public boolean contains(String text) {
        return lines().stream().anyMatch(line -> line.contains(text));
    }

    /** Waits for a line with this text. A member queues its lines, so an answer can overtake one. */
    public void await(String text) {
        await(text, LINE_MAX);
    }

    public void await(String text, Duration most) {
        Waiting.until(text, most, () -> contains(text));
    }

    /** How many retained lines contain the text. */
    public long count(String text) {
        return lines().stream().filter(line -> line.contains(text)).count();
    }
}
