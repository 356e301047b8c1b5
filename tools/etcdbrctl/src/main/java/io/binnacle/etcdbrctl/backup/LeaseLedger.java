package io.binnacle.etcdbrctl.backup;

import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Tracks which leases exist and for how long they were granted, neither of which a watch tells. Thread-safe. */
final class LeaseLedger {
    /** Keys keep any further leases, but a restore has to guess their time to live. */
    private static final int LEASES_MAX = 200_000;

    /** What the journal has not been told yet. If {@code all}, every lease that exists is among the granted. */
    record Update(Map<Long, Long> granted, Set<Long> ended, boolean all) {
        static final Update NONE = new Update(Map.of(), Set.of(), false);
    }

    private final Runnable wake;
    private final Map<Long, Long> seconds = new HashMap<>();
    private final LinkedHashSet<Long> unasked = new LinkedHashSet<>();
    private Map<Long, Long> granted = new HashMap<>();
    private boolean toldAll;

    /** {@code wake} runs when there is a lease to ask about. */
    LeaseLedger(Runnable wake) {
        this.wake = wake;
    }

    synchronized void saw(long lease) {
        if (seconds.size() + unasked.size() < LEASES_MAX && !seconds.containsKey(lease) && unasked.add(lease)) {
            wake.run();
        }
    }

    /** A lease whose time to live is unknown; 0 if there is none. */
    synchronized long unasked() {
        return unasked.isEmpty() ? 0 : unasked.getFirst();
    }

    /** Notes a lease's time to live; 0 if it had already ended. */
    synchronized void learned(long lease, long grantedSeconds) {
        unasked.remove(lease);
        if (grantedSeconds <= 0) return;
        seconds.put(lease, grantedSeconds);
        granted.put(lease, grantedSeconds);
    }

    /** Forgets and returns the leases missing from a sorted list, which must be newer than anything learned. */
    synchronized Set<Long> listed(long[] leases) {
        Set<Long> ended = new HashSet<>();
        for (Long lease : seconds.keySet()) {
            if (Arrays.binarySearch(leases, lease) < 0) ended.add(lease);
        }
        seconds.keySet().removeAll(ended);
        for (long lease : leases) saw(lease);
        return ended;
    }

    /** The news after a listing. The first that can name every lease does, since the journal's state is unknown. */
    synchronized Update news(long[] listed, Set<Long> ended) {
        boolean all = !toldAll
                && seconds.size() + unasked.size() < LEASES_MAX
                && Arrays.stream(listed).noneMatch(unasked::contains);
        if (all) granted.putAll(seconds);
        toldAll |= all;
        ended.removeIf(seconds::containsKey); // granted again under the same id
        return new Update(grants().granted(), ended, all);
    }

    /** The news without a listing. */
    synchronized Update grants() {
        Update news = new Update(granted, Set.of(), false);
        granted = new HashMap<>();
        return news;
    }
}
