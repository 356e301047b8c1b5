package io.binnacle.io.sim;

import java.io.IOException;

/**
 * Indicates that the simulated machine is off. Thrown by every operation on a file opened before a power loss or crash.
 */
public final class PowerLost extends IOException {
    private static final long serialVersionUID = 1L;

    public PowerLost(String operation) {
        super(operation + ": power lost");
    }
}
