package io.binnacle.prove.node;

import com.fasterxml.jackson.databind.JsonNode;

/** A pod of one container, as the API server showed it. */
record Pod(JsonNode json) {
    String name() {
        return json.at("/metadata/name").asText();
    }

    /** Empty until the pod has one. */
    String address() {
        return json.at("/status/podIP").asText();
    }

    String container() {
        return json.at("/status/containerStatuses/0/containerID").asText().replace("containerd://", "");
    }

    /** Whether it has passed its startup probe. */
    boolean started() {
        return is("started");
    }

    boolean ready() {
        return is("ready");
    }

    private boolean is(String state) {
        return json.at("/metadata/deletionTimestamp").isMissingNode()
                && json.at("/status/containerStatuses/0/" + state).asBoolean();
    }

    void signal(String signal) {
        Shell.run("ctr task kill --signal SIG" + signal + " " + container());
    }

    /** Stops the process for the time of the action. */
    void frozen(Runnable action) {
        signal("STOP");
        try {
            action.run();
        } finally {
            signal("CONT");
        }
    }

    /** Needs no API server. */
    void awaitExit() {
        Shell.until("the exit of " + name(), () -> !Shell.run("ctr task ls -q").contains(container()));
    }

    /** What the container's cgroup counts now. */
    String memory() {
        return Shell.run("""
            awk '/^(cache|rss|hierarchical_memory_limit) / { printf "%s %d MiB  ", $1, $2 / 2^20 }' \
            /sys/fs/cgroup/memory/kubepods/burstable/*/\
            """ + container() + "/memory.stat");
    }
}
