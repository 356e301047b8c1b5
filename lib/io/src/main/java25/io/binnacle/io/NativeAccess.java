package io.binnacle.io;

import java.lang.foreign.MemorySegment;

/** Asks the JVM whether this code may make native calls. */
@SuppressWarnings("restricted") // only a restricted call tells "deny" from "warn"
final class NativeAccess {

    private NativeAccess() {}

    static boolean isGranted() {
        try {
            MemorySegment.NULL.reinterpret(0);
            return true;
        } catch (IllegalCallerException denied) {
            return false;
        }
    }
}
