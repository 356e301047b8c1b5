package io.binnacle.etcd;

import io.binnacle.etcd.log.Logs;
import io.binnacle.io.Signal;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The end of the process: what is to be closed, the last lines of the log, and a parent that hears of the signal that
 * ended it.
 */
final class Ending {

    private volatile Consumer<Optional<Signal>> close = _ -> {};

    private Ending() {}

    /** From now on the process ends like this. */
    static Ending prepared() {
        Ending ending = new Ending();
        Runtime.getRuntime().addShutdownHook(new Thread(ending::run, "shutdown"));
        return ending;
    }

    /** What closes the process; it is given the signal that ends it, if there is one. */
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
