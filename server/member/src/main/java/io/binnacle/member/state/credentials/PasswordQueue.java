package io.binnacle.member.state.credentials;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A queue of password jobs, served round-robin by host, so a client that sends a thousand requests delays others by
 * only one. When the queue is full, the host with the most jobs loses one. Use from one thread at a time.
 */
final class PasswordQueue {
    /** Requests up to this size are bounded by their number. An ordinary login has a twentieth of it. */
    private static final int SMALL_BYTES = 1024;

    /** Further large requests are rejected once those that wait have this size together. */
    private static final int LARGE_BYTES_MAX = 1 << 20;

    /** A piece of work. */
    record Job(PasswordAsker asker, Runnable work) {}

    private final int jobsMax;
    /** Per-host queues in service order. None is empty. */
    private final LinkedHashMap<String, ArrayDeque<Job>> hosts = new LinkedHashMap<>();

    private int size;

    PasswordQueue(int jobsMax) {
        this.jobsMax = jobsMax;
    }

    /** Adds a job. Returns the job rejected for lack of space, which may be this one, or null. */
    @Nullable
    Job add(Job job) {
        boolean large = job.asker().requestBytes() > SMALL_BYTES;
        if (size == jobsMax || large) dropUnawaited();
        if (large && largeBytes() >= LARGE_BYTES_MAX) return job;
        Job loser = size == jobsMax ? lastOfLongest(job.asker().host()) : null;
        if (size == jobsMax) return job;
        hosts.computeIfAbsent(job.asker().host(), unused -> new ArrayDeque<>()).addLast(job);
        size++;
        return loser;
    }

    /** The next job whose caller is still waiting; null if there is none. */
    @Nullable
    Job poll() {
        while (size > 0) {
            Map.Entry<String, ArrayDeque<Job>> next = hosts.pollFirstEntry();
            Job job = next.getValue().removeFirst();
            size--;
            if (!next.getValue().isEmpty()) hosts.put(next.getKey(), next.getValue()); // move the host to the back
            if (job.asker().waits().getAsBoolean()) return job;
        }
        return null;
    }

    private long largeBytes() {
        return hosts.values().stream()
                .flatMap(ArrayDeque::stream)
                .mapToLong(job -> job.asker().requestBytes())
                .filter(bytes -> bytes > SMALL_BYTES)
                .sum();
    }

    private void dropUnawaited() {
        hosts.values().removeIf(jobs -> {
            int before = jobs.size();
            jobs.removeIf(job -> !job.asker().waits().getAsBoolean());
            size -= before - jobs.size();
            return jobs.isEmpty();
        });
    }

    /**
     * Evicts the newest job of the host with the most jobs, unless {@code newcomer} would have at least as many by
     * adding one.
     */
    private @Nullable Job lastOfLongest(String newcomer) {
        int own = hosts.containsKey(newcomer) ? hosts.get(newcomer).size() : 0;
        ArrayDeque<Job> longest = Collections.max(hosts.values(), Comparator.comparingInt(ArrayDeque::size));
        if (longest.size() <= own + 1) return null;
        size--;
        return longest.removeLast();
    }
}
