package io.binnacle.member.service;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Work on passwords that waits, one piece of each host in turn: a client that asks a thousand times waits for its own
 * requests, and others for one of them. When it is full, the host that has most in it gives way. One thread at a time.
 */
final class PasswordQueue {

    /** A piece of work. */
    record Job(PasswordAsker asker, Runnable work) {}

    private final int jobsMax;
    /** By host, the one whose turn is next first; none is empty. */
    private final LinkedHashMap<String, ArrayDeque<Job>> hosts = new LinkedHashMap<>();

    private int size;

    PasswordQueue(int jobsMax) {
        this.jobsMax = jobsMax;
    }

    /** Adds a job; the answer is the one that there is no room for now, be it this one, or null. */
    @Nullable
    Job add(Job job) {
        if (size == jobsMax) dropUnawaited();
        Job loser = size == jobsMax ? lastOfLongest(job.asker().host()) : null;
        if (size == jobsMax) return job;
        hosts.computeIfAbsent(job.asker().host(), _ -> new ArrayDeque<>()).addLast(job);
        size++;
        return loser;
    }

    /** The next job that somebody still waits for; null if there is none. */
    @Nullable
    Job poll() {
        while (size > 0) {
            Map.Entry<String, ArrayDeque<Job>> next = hosts.pollFirstEntry();
            Job job = next.getValue().removeFirst();
            size--;
            if (!next.getValue().isEmpty()) hosts.put(next.getKey(), next.getValue()); // behind all others
            if (job.asker().waits().getAsBoolean()) return job;
        }
        return null;
    }

    private void dropUnawaited() {
        hosts.values().removeIf(jobs -> {
            int before = jobs.size();
            jobs.removeIf(job -> !job.asker().waits().getAsBoolean());
            size -= before - jobs.size();
            return jobs.isEmpty();
        });
    }

    /** Takes out the newest job of the host with most of them, unless {@code newcomer} would have as many then. */
    private @Nullable Job lastOfLongest(String newcomer) {
        int own = hosts.containsKey(newcomer) ? hosts.get(newcomer).size() : 0;
        ArrayDeque<Job> longest = Collections.max(hosts.values(), Comparator.comparingInt(ArrayDeque::size));
        if (longest.size() <= own + 1) return null;
        size--;
        return longest.removeLast();
    }
}
