package io.binnacle.io;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/**
 * A systemd unit's filter of system calls, which kills by default. A process cannot see what its filter allows, so
 * under one it leaves out the calls that only make it faster, unless the unit sets {@code BINNACLE_MINCORE=on}.
 */
final class CallFilter {
    static final Path STATUS = Path.of("/proc/self/status");

    private CallFilter() {}

    static boolean mayKill(Map<String, String> variables, Path status) {
        if (!variables.containsKey("INVOCATION_ID") || "on".equals(variables.get("BINNACLE_MINCORE"))) return false;
        try {
            return Files.readString(status, StandardCharsets.ISO_8859_1).contains("Seccomp:\t2");
        } catch (IOException unknown) {
            return true;
        }
    }
}
