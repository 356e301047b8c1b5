package io.binnacle.proxy.tcp;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Selects an endpoint for each connection from the active ones with the lowest priority value: by weight, or
 * round-robin if there are no weights. Thread-safe.
 */
final class Endpoints {

    /** When other endpoints have weights, one in this many picks goes to an unweighted endpoint. */
    private static final int WEIGHTLESS_ONE_IN = 100;

    private final List<Endpoint> all;
    private final RandomGenerator random;
    private final Set<Endpoint> inactive = new HashSet<>();
    private int turn;

    /** All endpoints start out active. */
    Endpoints(List<Endpoint> all, RandomGenerator random) {
        this.all = List.copyOf(all);
        this.random = random;
    }

    List<Endpoint> all() {
        return all;
    }

    /** The next endpoint, or null if none is active. */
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
        if (!weightless.isEmpty() && (weighted.isEmpty() || random.nextInt(WEIGHTLESS_ONE_IN) == 0)) {
            return weightless.get(Math.floorMod(turn++, weightless.size()));
        }
        if (weighted.isEmpty()) return null;
        int chosen = random.nextInt(sum);
        for (Endpoint each : weighted) {
            chosen -= each.weight();
            if (chosen < 0) return each;
        }
        return weighted.getLast();
    }

    synchronized void deactivate(Endpoint endpoint) {
        inactive.add(endpoint);
    }

    synchronized void activate(Endpoint endpoint) {
        inactive.remove(endpoint);
    }

    synchronized List<Endpoint> inactive() {
        return List.copyOf(inactive);
    }
}
