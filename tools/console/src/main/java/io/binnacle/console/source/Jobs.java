package io.binnacle.console.source;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/** Computes slow results in the background, and caches the most recently used by key. Thread-safe. */
final class Jobs<T> implements AutoCloseable {

    private record Job<T>(ProgressMeter progress, CompletableFuture<T> result) {}

    private final int countMax;
    private final Consumer<T> dispose;
    private final LinkedHashMap<Object, Job<T>> jobs = new LinkedHashMap<>();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

    Jobs(int countMax, Consumer<T> dispose) {
        this.countMax = countMax;
        this.dispose = dispose;
    }

    /** A finished result that matches, or null. */
    synchronized @Nullable T find(Predicate<T> serves) {
        for (Map.Entry<Object, Job<T>> entry : jobs.entrySet()) {
            Job<T> job = entry.getValue();
            if (job.result.state() == Future.State.SUCCESS && serves.test(job.result.resultNow())) {
                jobs.putLast(entry.getKey(), job);
                return job.result.resultNow();
            }
        }
        return null;
    }

    /** Starts the work unless it has been started, and waits for it. Work that failed is started again next time. */
    T await(Object key, String what, long nanos, IOFunction<ProgressMeter, T> work) throws IOException {
        Job<T> job = start(key, what, work);
        try {
            return job.result.get(nanos, TimeUnit.NANOSECONDS);
        } catch (TimeoutException | CancellationException _) {
            throw new Preparing(job.progress);
        } catch (InterruptedException _) {
            throw ScanThrottle.interrupted();
        } catch (ExecutionException failed) {
            synchronized (this) {
                jobs.remove(key, job);
            }
            if (failed.getCause() instanceof IOException cause) throw cause;
            throw new IllegalStateException(what, failed.getCause());
        }
    }

    private synchronized Job<T> start(Object key, String what, IOFunction<ProgressMeter, T> work) {
        Job<T> job = jobs.get(key);
        if (job == null) {
            if (jobs.size() == countMax) drop(jobs.pollFirstEntry().getValue());
            Job<T> started = new Job<>(new ProgressMeter(what), new CompletableFuture<>());
            threads.execute(() -> run(started, work));
            job = started;
        }
        jobs.putLast(key, job);
        return job;
    }

    private void run(Job<T> job, IOFunction<ProgressMeter, T> work) {
        try {
            T result = work.apply(job.progress);
            if (!job.result.complete(result)) dispose.accept(result);
        } catch (IOException | RuntimeException failed) {
            job.result.completeExceptionally(failed);
        }
    }

    private void drop(Job<T> job) {
        job.progress.cancel();
        job.result.cancel(false);
        if (job.result.state() == Future.State.SUCCESS) dispose.accept(job.result.resultNow());
    }

    /** Forgets all results, and cancels all work. */
    synchronized void clear() {
        jobs.values().forEach(this::drop);
        jobs.clear();
    }

    @Override
    public void close() {
        clear();
        threads.shutdownNow();
        threads.close();
    }
}
