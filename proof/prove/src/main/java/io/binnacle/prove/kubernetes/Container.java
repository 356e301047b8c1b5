package io.binnacle.prove.kubernetes;

import io.binnacle.prove.process.Waiting;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** One run of a static pod's process, with its probes. Owned by the pod's thread in {@link Kubelet}. */
final class Container {
    /** Precedes the pod's name in the kubelet's log if it exited, failed a probe or outlasted its grace period. */
    static final String FAULT = "fault of ";

    private static final Duration RESTART_DELAY = Duration.ofSeconds(10);
    private static final Https PROBER = Https.trusting();

    private final StaticPod pod;
    private final Process process;
    private final Probing startup;
    private final Probing liveness;
    private final Probing readiness;

    Container(StaticPod pod, List<String> command) throws IOException {
        this.pod = pod;
        process = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(new File("/var/log/" + pod.name() + ".log")))
                .start();
        startup = new Probing(pod.probe("startup").orElse(null));
        liveness = new Probing(pod.probe("liveness").orElse(null));
        readiness = new Probing(pod.probe("readiness").orElse(null));
        Kubelet.log("started " + pod.image());
    }

    StaticPod pod() {
        return pod;
    }

    boolean isReady() {
        return startup.passing && readiness.passing;
    }

    /** Runs the probes that are due. Returns false if the container must be restarted. */
    boolean supervise() {
        if (!process.isAlive()) {
            fault("exited with " + process.exitValue());
            Waiting.pause(RESTART_DELAY);
            return false;
        }
        if (startup.passing) readiness.runIfDue();
        Probing vital = startup.passing ? liveness : startup;
        vital.runIfDue();
        if (vital.hasFailed()) fault("failed " + vital.probe);
        return !vital.hasFailed();
    }

    void stop() throws InterruptedException {
        process.destroy();
        if (!process.waitFor(pod.grace())) {
            fault("outlasted its grace period");
            process.destroyForcibly();
            Waiting.patiently("the end of " + pod.name(), () -> !process.isAlive());
        }
        Kubelet.log("stopped " + pod.image());
    }

    private void fault(String what) {
        Kubelet.log(FAULT + pod.name() + ": " + what);
    }

    /** The state of one probe. An absent one always passes. */
    private static final class Probing {
        private final StaticPod.@Nullable Probe probe;
        private long dueNanos;
        private int failures;
        private boolean passing;

        Probing(StaticPod.@Nullable Probe probe) {
            this.probe = probe;
            passing = probe == null;
            if (probe != null) dueNanos = System.nanoTime() + probe.delay().toNanos();
        }

        void runIfDue() {
            if (probe == null || System.nanoTime() < dueNanos) return;
            dueNanos = System.nanoTime() + probe.period().toNanos();
            failures = PROBER.send("GET", probe.url(), "", probe.timeout()).ok() ? 0 : failures + 1;
            passing = failures == 0 || (passing && !hasFailed());
        }

        boolean hasFailed() {
            return probe != null && failures >= probe.failuresMax();
        }
    }
}
