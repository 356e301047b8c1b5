package io.binnacle.prove.pressure;

import io.binnacle.base.Check;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a workload got from one server.
 *
 * @param tallies by the words for each role, and for the light client
 * @param outage why the server did not stay up
 * @param closedReader whether it closed a connection for lack of room, although no client had paused
 */
record Outcome(
        Map<String, Tally> tallies,
        Duration took,
        LightClient.Wait longest,
        Optional<String> outage,
        boolean closedReader,
        String warnings) {
    static final String LIGHT = "the light client";
    private static final long LATER_MILLIS_MAX = 1000;
    /** The chart's default. From this limit on, the server must do as well as etcd. */
    private static final int PROMISED_FROM_MIB = 512;

    /** Each way in which this is worse than it may be beside etcd's outcome, under this memory limit. */
    List<String> shortfalls(Outcome etcd, int memoryMiB) {
        boolean promised = memoryMiB >= PROMISED_FROM_MIB;
        List<String> found = new ArrayList<>();
        outage.ifPresent(why -> found.add("did not stay up: " + why));
        if (closedReader) found.add("closed a client that was reading or sending");
        tallies.forEach((role, tally) ->
                tally.shortfall(etcd.tally(role), promised).ifPresent(shortfall -> found.add(role + ": " + shortfall)));
        // A light client that etcd failed has no time to compare with.
        boolean timed = promised && etcd.outage.isEmpty() && etcd.tally(LIGHT).isFlawless();
        if (timed && longest.millis() > etcd.longest.millis() + LATER_MILLIS_MAX) {
            found.add(LIGHT + " was late: it waited " + longest + "; on etcd at most " + etcd.longest);
        }
        return found;
    }

    private Tally tally(String role) {
        return Check.present(tallies.get(role));
    }

    @Override
    public String toString() {
        return outage.orElse("stayed up") + "; the workload took " + took.toMillis() + " ms; " + LIGHT
                + " waited at most "
                + longest
                + tallies.entrySet().stream()
                        .filter(entry -> !entry.getValue().isFlawless()
                                || entry.getValue().isTimed())
                        .map(entry -> "\n    " + entry.getKey().replaceFirst(",.*", "") + ": " + entry.getValue())
                        .collect(Collectors.joining());
    }
}
