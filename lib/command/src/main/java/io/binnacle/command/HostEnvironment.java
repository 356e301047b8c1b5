package io.binnacle.command;

import java.util.HashMap;
import java.util.Map;

/**
 * Undoes what a launcher has changed for the JVM's sake. For each such variable it sets {@code _BINNACLE_HOST_NAME}: to
 * an equals sign and the original value, or to nothing if the variable was not set.
 */
final class HostEnvironment {
    private static final String PREFIX = "_BINNACLE_HOST_";

    private HostEnvironment() {}

    /** The variables with which the launcher was called. */
    static Map<String, String> of(Map<String, String> process) {
        Map<String, String> host = new HashMap<>(process);
        for (Map.Entry<String, String> saved : process.entrySet()) {
            if (!saved.getKey().startsWith(PREFIX)) continue;
            String name = saved.getKey().substring(PREFIX.length());
            host.remove(saved.getKey());
            host.remove(name);
            if (!saved.getValue().isEmpty()) host.put(name, saved.getValue().substring(1));
        }
        return host;
    }
}
