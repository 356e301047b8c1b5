package io.binnacle.prove.incidents;

import io.binnacle.prove.incidents.Load.Result;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.time.Duration;
import java.util.List;

/** One incident on one server: the strike, the wait for it to end by itself, and else the cure by hand. */
final class Play {
    /** What the autopilot is promised to need at most. */
    static final Duration WAIT_MAX = Scene.PATIENCE.plusSeconds(30);

    private static final Duration WARM_UP = Duration.ofSeconds(2);
    private static final Duration BETWEEN_LOOKS = Duration.ofMillis(500);

    private final Incident incident;
    private final Scene scene;
    private final Load load;

    private Play(Incident incident, Scene scene, Load load) {
        this.incident = incident;
        this.scene = scene;
        this.load = load;
    }

    static Outcome of(Incident incident, Scene scene) throws Exception {
        scene.ready();
        incident.prepare().on(scene);
        try (Load load = new Load(scene.cluster().addresses())) {
            scene.superviseFor(WARM_UP);
            return new Play(incident, scene, load).run();
        }
    }

    private Outcome run() throws Exception {
        long began = System.nanoTime();
        incident.strike().on(scene);
        long struck = System.nanoTime();
        String flaw = awaitEnd();
        Duration endedAfter = flaw.isEmpty() ? Duration.ofNanos(System.nanoTime() - struck) : null;
        boolean cured = flaw.isEmpty();
        if (!cured) {
            flaw += scene.cluster().logs();
            String left = cure();
            cured = left.isEmpty();
            if (!cured) flaw += "\nafter the cure: " + left;
        }
        load.stop();
        scene.stopRogues();
        List<Integer> serving = cured
                ? scene.sound()
                : scene.sound().stream().filter(scene::serves).toList();
        return new Outcome(
                endedAfter,
                flaw,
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
            String flaw = load.isCalm(began) ? scene.flaw() : "requests fail, are slow or get wrong values";
            if (flaw.isEmpty() && !incident.ended().test(scene)) flaw = "the cause is still there";
            if (System.nanoTime() - began > WAIT_MAX.toNanos()) return flaw.isEmpty() ? "it ended too late" : flaw;
            if (flaw.isEmpty()) return flaw;
            Waiting.pause(BETWEEN_LOOKS);
        }
    }
}
