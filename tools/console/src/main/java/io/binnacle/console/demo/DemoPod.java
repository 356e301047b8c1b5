package io.binnacle.console.demo;

import java.io.IOException;

/** Plays the scheduler and the kubelet for one pod of the demo, a stage at a time. Confined to one thread. */
final class DemoPod {
    private static final String KUBELET = "kubelet";
    private static final int GRACE_SECONDS = 30;
    private static final int STEPS_TO_CRASH = 8;
    private static final int BACK_OFF_STEPS_MAX = 40;

    private enum Stage {
        CREATED,
        BOUND,
        STARTING,
        RUNNING,
        CRASHED,
        BACKING_OFF,
        MARKED,
        ENDED,
        DELETED
    }

    private final DemoApiServer registry;
    private final String path;
    private final AppVersion release;
    private final int number;
    private Stage stage = Stage.CREATED;
    private int stepsInStage;
    private int restarts;

    /** Takes a pod that was just created. Its number picks its node and its address. */
    DemoPod(DemoApiServer registry, String path, AppVersion release, int number) {
        this.registry = registry;
        this.path = path;
        this.release = release;
        this.number = number;
    }

    AppVersion release() {
        return release;
    }

    boolean isReady() {
        return stage == Stage.RUNNING;
    }

    boolean isLeaving() {
        return stage == Stage.MARKED || stage == Stage.ENDED || stage == Stage.DELETED;
    }

    boolean isDeleted() {
        return stage == Stage.DELETED;
    }

    void mark() throws IOException {
        grace(GRACE_SECONDS);
        registry.event(path, KUBELET, "Normal", "Killing", "Stopping container " + release.name());
        stage = Stage.MARKED;
    }

    void step() throws IOException {
        Stage next = switch (stage) {
            case CREATED -> bind();
            case BOUND -> status("Pending", "'waiting':{'reason':'ContainerCreating'}", Stage.STARTING);
            case STARTING -> start();
            case RUNNING -> release.leaks() && stepsInStage >= STEPS_TO_CRASH ? crash() : stage;
            case CRASHED -> backOff();
            case BACKING_OFF -> stepsInStage >= Math.min(10 * restarts, BACK_OFF_STEPS_MAX) ? start() : stage;
            case MARKED -> status("Succeeded", terminated(0, "Completed"), Stage.ENDED);
            case ENDED -> delete();
            case DELETED -> stage;
        };
        stepsInStage = next == stage ? stepsInStage + 1 : 0;
        stage = next;
    }

    private Stage bind() throws IOException {
        String node = DemoCluster.NODES.get(number % DemoCluster.NODES.size());
        registry.patch(path, "", "{'spec':{'nodeName':'%s'}}".formatted(node));
        String message = "Successfully assigned " + path.substring("pods/".length()) + " to " + node;
        registry.event(path, "kube-scheduler", "Normal", "Scheduled", message);
        return Stage.BOUND;
    }

    private Stage start() throws IOException {
        registry.event(path, KUBELET, "Normal", "Pulled", "Successfully pulled image " + release.image());
        registry.event(path, KUBELET, "Normal", "Started", "Started container " + release.name());
        return status("Running", "'running':{'startedAt':'%s'}".formatted(registry.now()), Stage.RUNNING);
    }

    private Stage crash() throws IOException {
        Stage next = status("Running", terminated(137, "OOMKilled"), Stage.CRASHED);
        restarts++;
        return next;
    }

    private Stage backOff() throws IOException {
        registry.event(path, KUBELET, "Warning", "BackOff", "Back-off restarting failed container " + release.name());
        return status("Running", "'waiting':{'reason':'CrashLoopBackOff'}", Stage.BACKING_OFF);
    }

    private Stage delete() throws IOException {
        grace(0);
        registry.delete(path);
        return Stage.DELETED;
    }

    private void grace(int seconds) throws IOException {
        String patch = "{'metadata':{'deletionTimestamp':'%s','deletionGracePeriodSeconds':%s}}"
                .formatted(registry.now().plusSeconds(seconds), seconds);
        registry.patch(path, "", patch);
    }

    private String terminated(int exitCode, String reason) {
        return "'terminated':{'exitCode':%s,'reason':'%s','finishedAt':'%s'}"
                .formatted(exitCode, reason, registry.now());
    }

    private Stage status(String phase, String state, Stage next) throws IOException {
        boolean ready = next == Stage.RUNNING;
        String address = "10.244." + (1 + number % DemoCluster.NODES.size()) + "." + (2 + number % 250);
        registry.patch(path, KUBELET, """
            {'status':{'phase':'%s','podIP':'%s','qosClass':'Burstable',
             'conditions':[{'type':'PodScheduled','status':'True'},{'type':'Ready','status':'%s'}],
             'containerStatuses':[{'name':'%s','image':'%s','ready':%s,'restartCount':%s,'state':{%s}}]}}\
            """.formatted(
                phase, address, ready ? "True" : "False", release.name(), release.image(), ready, restarts, state));
        return next;
    }
}
