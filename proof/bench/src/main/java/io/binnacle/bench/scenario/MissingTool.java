package io.binnacle.bench.scenario;

import java.io.IOException;

/** A program that a scenario needs is not installed, so the scenario is skipped. */
public final class MissingTool extends IOException {

    MissingTool(String what) {
        super("needs " + what);
    }
}
