package io.binnacle.proxy.tcp;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses where a connection goes: among the active endpoints of the lowest priority, by weight, or one after the other
 * where there are no weights. Safe for all threads.
 */
final class Endpoints {

    /** Of so many choices one goes to those without weight, where others have one. */
    private static final int WEIGHTLESS_ONE_IN = 100;

    private final List<Endpoint> all;
    private final RandomGenerator random;
    private final Set<Endpoint> inactive = new HashSet<>();
    private int turn;

    /** All of them active. */
    Endpoints(List<Endpoint> all, RandomGenerator random) {
        this.all = List.copyOf(all);
        this.random = random;
    }

    List<Endpoint> all() {
        return all;
    }

    /** The next one, null if none is active. */
    synchronized @Nullable Endpoint next() {
        List<Endpoint> weighted = new ArrayList<>();
        List<Endpoint> weightless = new ArrayList<>();
        int best = all.stream()
                .filter(each -> !inactive.contains(each))
                .mapToInt(Endpoint::priority)
                .min()
                .orElse(0);
        int sum = 0;
        for (Endpoint each : all) {
            if (inactive.contains(each) || each.priority() != best) continue;
            (each.weight() > 0 ? weighted : weightless).add(each);
            sum += each.weight();
        }
        if (weighted.isEmpty()) {
            return weightless.isEmpty() ? null : weightless.get(Math.floorMod(turn++, weightless.size()));
        }
        if (!weightless.isEmpty() && random.nextInt(WEIGHTLESS_ONE_IN) == 0) {
            return weightless.get(Math.floorMod(turn++, weightless.size()));
        }
        int chosen = random.nextInt(sum);
        for (Endpoint each : weighted) {
            chosen -= each.weight();
            if (chosen < 0) return each;
        }
        return weighted.getLast();
    }

    /** It could not be reached. */
    synchronized void deactivate(Endpoint endpoint) {
        inactive.add(endpoint);
    }

    /** It could be reached again. */
    synchronized void activate(Endpoint endpoint) {
        inactive.remove(endpoint);
    }

    /** Those that could not be reached. */
    synchronized List<Endpoint> inactive() {
        return List.copyOf(inactive);
    }
}
