package io.binnacle.member.state.actions;

import io.binnacle.api.status.AutopilotStatus;
import io.binnacle.api.status.AutopilotStatus.Taken;
import io.binnacle.api.status.Space;
import io.binnacle.io.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The gate that every action passes, and the record of those that did. Thread-safe. */
public final class Autopilot {

    private static final Logger LOG = LoggerFactory.getLogger(Autopilot.class);

    private static final int RECENT_MAX = 32;

    private final AutopilotSettings settings;
    private final Clock clock;
    private final Map<Action, Long> counts = new EnumMap<>(Action.class);
    private final Map<Action, Long> takenNanos = new EnumMap<>(Action.class);
    private final ArrayDeque<Taken> recent = new ArrayDeque<>();
    private volatile Space space = Space.UNKNOWN;

    public Autopilot(AutopilotSettings settings, Clock clock) {
        this.settings = settings;
        this.clock = clock;
    }

    public AutopilotSettings settings() {
        return settings;
    }

    public boolean allows(Action action) {
        return settings.allows(action);
    }

    /** Whether {@link #take} would succeed now: the action is on, and the last of its kind was long enough ago. */
    public synchronized boolean mayTake(Action action) {
        Long last = takenNanos.get(action);
        return allows(action) && (last == null || clock.nanoTime() - last >= action.cooldownNanos());
    }

    /** Logs, counts and lists an action, which the caller must then carry out. Returns false if it may not. */
    public synchronized boolean take(Action action, String reason) {
        if (!mayTake(action)) return false;
        counts.merge(action, 1L, Long::sum);
        takenNanos.put(action, clock.nanoTime());
        if (recent.size() == RECENT_MAX) recent.removeFirst();
        recent.addLast(new Taken(Instant.ofEpochMilli(clock.wallMillis()), action.label(), reason));
        LOG.atWarn()
                .addKeyValue("action", action.label())
                .addKeyValue("reason", reason)
                .log("autopilot acts");
        return true;
    }

    public synchronized long count(Action action) {
        return counts.getOrDefault(action, 0L);
    }

    /** The last actions, oldest first. */
    public synchronized List<Taken> recent() {
        return List.copyOf(recent);
    }

    /** Replaces what the status says of the store's contents. */
    public void report(Space now) {
        space = now;
    }

    public AutopilotStatus status() {
        return status(recent(), space);
    }

    /** The status for a caller who may read no keys. */
    public AutopilotStatus statusWithoutKeyNames() {
        List<Taken> actions = recent().stream()
                .map(each -> each.action().equals(Action.REFUSE_PREFIX.label())
                        ? new Taken(each.time(), each.action(), "the quota is nearly full")
                        : each)
                .toList();
        return status(actions, space.withoutKeyNames());
    }

    private AutopilotStatus status(List<Taken> actions, Space shown) {
        return new AutopilotStatus(settings.mode().label(), Duration.ofNanos(settings.patienceNanos()), actions, shown);
    }
}
