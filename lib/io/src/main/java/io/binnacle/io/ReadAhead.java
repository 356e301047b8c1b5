package io.binnacle.io;

import java.util.function.Consumer;

/** Determines how a long read and its consumer are scheduled: alternating on one thread, or concurrently. */
public interface ReadAhead {

    /** Alternates on the calling thread; for simulators, tests and short reads. */
    ReadAhead BY_TURNS = new ReadAhead() {
        @Override
        public <T> void run(Reading<T> reading, Consumer<T> into) {
            reading.read(item -> {
                into.accept(item);
                return true;
            });
        }
    };

    /** Consumes items. */
    @FunctionalInterface
    interface Sink<T> {
        /** Accepts an item; returns false to stop reading. */
        boolean take(T item);
    }

    /** Reads items in order. */
    @FunctionalInterface
    interface Reading<T> {
        /** Passes items to the sink until they run out or the sink returns false. */
        void read(Sink<T> sink);
    }

    /**
     * Reads all items and passes them to {@code into}, in order, on the calling thread. No work is left running once
     * this returns or throws. Exceptions from the reader or the consumer propagate to the caller.
     */
    <T> void run(Reading<T> reading, Consumer<T> into);
}
