package io.binnacle.prove.incidents;

import io.binnacle.prove.incidents.PacedRequests.Result;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.List;

/**
 * One incident on one server.
 *
 * <ol>
 *   <li>Prepare a healthy cluster, and start the paced requests.
 *   <li>Inject the fault.
 *   <li>Wait up to {@link #WAIT_MAX} for the cluster to recover by itself.
 *   <li>If it does not, follow the operator's runbook and wait again.
 *   <li>Stop the requests, and count the outage, the failures and the lost writes.
 * </ol>
 */
final class IncidentRun {
    /** The time within which the autopilot must end an incident. */
    static final Duration WAIT_MAX = Scene.PATIENCE.plusSeconds(30);

    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration POLL_PERIOD = Duration.ofMillis(500);

    private final Incident incident;
    private final Scene scene;
    private final PacedRequests load;

    private IncidentRun(Incident incident, Scene scene, PacedRequests load) {
        this.incident = incident;
        this.scene = scene;
        this.load = load;
    }

    static IncidentCost of(Incident incident, Scene scene) throws Exception {
        scene.ready();
        incident.prepare().on(scene);
        try (PacedRequests load = new PacedRequests(scene.cluster().addresses())) {
            scene.superviseFor(WARM_UP);
            return new IncidentRun(incident, scene, load).run();
        }
    }

    private IncidentCost run() throws Exception {
        long began = System.nanoTime();
        incident.fault().on(scene);
        long injected = System.nanoTime();
        String problem = awaitEnd();
        Duration endedAfter = problem.isEmpty() ? Duration.ofNanos(System.nanoTime() - injected) : null;
        boolean cured = problem.isEmpty();
        if (!cured) {
            problem += scene.cluster().logs();
            String left = cure();
            cured = left.isEmpty();
            if (!cured) problem += "\nafter the cure: " + left;
        }
        load.stop();
        scene.stopBadClients();
        List<Integer> serving = cured
                ? scene.serviceable()
                : scene.serviceable().stream().filter(scene::serves).toList();
        return new IncidentCost(
                endedAfter,
                problem,
                cured,
                load.outage(began),
                load.count(began, Result.FAILED, Result.LATE),
                load.count(began, Result.WRONG),
                load.p99(began),
                scene.steps(),
                load.lost(serving.stream().map(scene::client).toList()));
    }

    /** Returns what is wrong after the cure by hand, or why it stopped; nothing if all is well. */
    private String cure() throws Exception {
        try {
            incident.cure().on(scene);
        } catch (IllegalStateException | StartFailure failed) {
            return "step " + scene.steps() + " failed: " + failed.getMessage();
        }
        return awaitEnd();
    }

    /** Returns what is still wrong when the time is up, or nothing as soon as all is well. */
    private String awaitEnd() {
        long began = System.nanoTime();
        while (true) {
            scene.supervise();
            String problem = load.isHealthy(began) ? scene.problem() : "requests fail, are slow or get wrong values";
            if (problem.isEmpty() && !incident.ended().test(scene)) problem = "the cause is still there";
            if (System.nanoTime() - began > WAIT_MAX.toNanos())
                return problem.isEmpty() ? "it ended too late" : problem;
            if (problem.isEmpty()) return problem;
            Waiting.pause(POLL_PERIOD);
        }
    }
}
