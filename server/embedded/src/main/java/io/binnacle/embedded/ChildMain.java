package io.binnacle.embedded;

import io.binnacle.embedded.Control.Address;
import io.binnacle.embedded.Control.Operation;
import io.binnacle.embedded.log.LogLine;
import io.binnacle.embedded.log.LogSink;
import io.binnacle.embedded.log.QuietLoggers;
import java.io.BufferedOutputStream;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Runs clusters for the parent JVM, until its end of the {@link Pipe} closes. Thread-safe. */
final class ChildMain implements LogSink {

    /** A member that hangs must not make this process outlive its parent. */
    private static final long CLOSE_SECONDS_MAX = 10;

    private final Pipe pipe = new Pipe(System.in, new BufferedOutputStream(new FileOutputStream(FileDescriptor.out)));
    private final Map<String, LocalCluster> clusters = new ConcurrentHashMap<>();

    private ChildMain() {}

    public static void main(String[] arguments) {
        System.setOut(System.err);
        ChildMain child = new ChildMain();
        QuietLoggers.sendTo(child);
        // A thread for each of the parent's that waits: one may hold a fault that another ends.
        Executor threads = Executors.newCachedThreadPool();
        try {
            while (true) {
                Deque<String> request = child.pipe.read();
                threads.execute(() -> child.answer(request));
            }
        } catch (IOException parentEnded) {
            CompletableFuture.runAsync(() -> child.clusters.values().forEach(LocalCluster::close), threads)
                    .completeOnTimeout(null, CLOSE_SECONDS_MAX, TimeUnit.SECONDS)
                    .join();
        } finally {
            Runtime.getRuntime().halt(0);
        }
    }

    private void answer(Deque<String> request) {
        List<String> reply = new ArrayList<>(List.of(request.remove()));
        try {
            List<String> results = run(request.remove(), request.remove(), request);
            reply.add(Pipe.DONE);
            reply.addAll(results);
        } catch (IllegalArgumentException wrong) {
            reply.addAll(List.of(Pipe.BAD_ARGUMENT, String.valueOf(wrong.getMessage())));
        } catch (IllegalStateException refused) {
            reply.addAll(List.of(Pipe.FAILED, String.valueOf(refused.getMessage())));
        } catch (RuntimeException | Error unexpected) {
            reply.addAll(List.of(Pipe.FAILED, LogLine.trace(unexpected)));
        }
        send(reply);
    }

    private List<String> run(String verb, String id, Deque<String> words) {
        return switch (verb) {
            case Pipe.OPEN -> open(id, ClusterSpec.of(words));
            case Pipe.FORGET -> {
                LocalCluster cluster = clusters.remove(id);
                if (cluster != null) cluster.close();
                yield List.of();
            }
            default ->
                List.of(Objects.requireNonNull(clusters.get(id))
                        .perform(
                                Operation.valueOf(words.remove()),
                                Integer.parseInt(words.remove()),
                                Duration.parse(words.remove())));
        };
    }

    private List<String> open(String id, ClusterSpec spec) {
        LocalCluster cluster = LocalCluster.start(spec);
        clusters.put(id, cluster);
        List<String> words = new ArrayList<>(List.of(Objects.toString(cluster.certificate(), "")));
        for (Address member : cluster.addresses()) {
            words.addAll(List.of(
                    member.name(), member.client().toString(), member.peer().toString()));
        }
        return words;
    }

    /** The parent's levels are not known here, and lines below this one come with every request. */
    @Override
    public boolean takes(String logger, Level level) {
        return level.compareTo(Level.INFO) >= 0;
    }

    @Override
    public void write(LogLine line) {
        List<String> words = new ArrayList<>(List.of(Pipe.LOG));
        line.addTo(words);
        send(words);
    }

    private void send(List<String> words) {
        try {
            pipe.write(words);
        } catch (IOException parentEnded) {
            // The main thread is about to notice.
        }
    }
}
