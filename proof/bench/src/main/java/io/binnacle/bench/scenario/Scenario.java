package io.binnacle.bench.scenario;

import java.io.IOException;

/** Something to measure on one server. */
public interface Scenario {

    /** Its name on the command line. */
    String name();

    /** A one-sentence description. */
    String about();

    /** Whether server B runs it too. */
    default boolean compares() {
        return true;
    }

    Figures run(Bed bed) throws IOException, InterruptedException;
}
