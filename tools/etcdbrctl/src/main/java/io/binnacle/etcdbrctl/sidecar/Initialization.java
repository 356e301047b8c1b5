package io.binnacle.etcdbrctl.sidecar;

import io.binnacle.etcdbrctl.initialize.Initializer;
import io.binnacle.etcdbrctl.report.Failure;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.web.Request;
import io.binnacle.toolkit.web.Response;
import java.io.IOException;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.atomic.AtomicReference;

/** {@code /initialization/*}: one run of the initializer at a time, in the background. Thread-safe. */
final class Initialization {
    private enum State {
        NEW("New"),
        PROGRESS("Progress"),
        SUCCESSFUL("Successful"),
        FAILED("Failed");

        private final String text;

        State(String text) {
            this.text = text;
        }
    }

    private final Initializer initializer;
    private final Monitor monitor;
    private final AtomicReference<State> state = new AtomicReference<>(State.NEW);
    private final BlockingQueue<String> requestedMode = new ArrayBlockingQueue<>(1);

    Initialization(Initializer initializer, Monitor monitor) {
        this.initializer = initializer;
        this.monitor = monitor;
    }

    /** Starts a run, unless one is in progress or its outcome is unread. */
    Response start(Request request) {
        String mode = request.parameter("mode");
        if (state.compareAndSet(State.NEW, State.PROGRESS)) requestedMode.add(mode);
        return Response.empty(200);
    }

    /** An outcome is told once: etcd-wrapper asks for a new run only when it reads New. */
    Response status() {
        return Response.text(200, state.getAndUpdate(now -> now == State.PROGRESS ? now : State.NEW).text);
    }

    Response progress() {
        return Response.json(initializer.progress().json());
    }

    boolean inProgress() {
        return state.get() == State.PROGRESS;
    }

    /** Waits for a request and carries it out. */
    void step() throws InterruptedException {
        try {
            initializer.run(!requestedMode.take().equals("sanity"));
            state.set(State.SUCCESSFUL);
        } catch (IOException e) {
            if (Thread.interrupted()) throw new InterruptedException();
            monitor.failed(Failure.INITIALIZATION, "initializer failed. " + Log.describe(e));
            state.set(State.FAILED);
        }
    }
}
