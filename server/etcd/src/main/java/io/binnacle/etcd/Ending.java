package io.binnacle.etcd;

import io.binnacle.base.Threads;
import io.binnacle.etcd.log.Logs;
import io.binnacle.io.Signal;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Process shutdown: closes resources, flushes the log and makes the terminating signal visible to the parent process.
 */
final class Ending {

    private volatile Consumer<Optional<Signal>> close = unused -> {};

    private Ending() {}

    /** Installs the shutdown hook. */
    static Ending prepared() {
        Ending ending = new Ending();
        Runtime.getRuntime()
                .addShutdownHook(
                        Threads.platform("shutdown", Logs::failedAtExit).unstarted(ending::run));
        return ending;
    }

    /** Sets the shutdown callback, which receives the terminating signal, if any. */
    void closing(Consumer<Optional<Signal>> what) {
        close = what;
    }

    private void run() {
        Optional<Signal> signal = Signal.received();
        close.accept(signal);
        Logs.flush();
        signal.ifPresent(Signal::endProcess);
    }
}
