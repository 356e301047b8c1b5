package io.binnacle.io;

import java.util.function.Consumer;

/** How a long reading and what becomes of it share the machine: by turns on one thread, or side by side. */
public interface ReadAhead {

    /** By turns on the calling thread: for simulators, tests and short readings. */
    ReadAhead BY_TURNS = new ReadAhead() {
        @Override
        public <T> void run(Reading<T> reading, Consumer<T> into) {
            reading.read(item -> {
                into.accept(item);
                return true;
            });
        }
    };

    /** Takes items. */
    @FunctionalInterface
    interface Sink<T> {
        /** Takes one; false if no more is wanted. */
        boolean take(T item);
    }

    /** Reads items in order. */
    @FunctionalInterface
    interface Reading<T> {
        /** Hands on one item after the other until there is none or the sink wants no more. */
        void read(Sink<T> sink);
    }

    /**
     * Reads all items and gives them to {@code into}, in order, on the calling thread. When it returns or throws,
     * nothing of it runs any more. What either of the two throws is thrown here.
     */
    <T> void run(Reading<T> reading, Consumer<T> into);
}
