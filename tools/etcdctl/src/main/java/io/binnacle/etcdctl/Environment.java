package io.binnacle.etcdctl;

import io.binnacle.base.text.GoNumbers;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.command.Invocation;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Environment variables for the flags that a command inherits from its parents. */
final class Environment {
    static final String PREFIX = "ETCDCTL_";
    static final String WATCH_KEY = "ETCDCTL_WATCH_KEY";
    static final String WATCH_RANGE_END = "ETCDCTL_WATCH_RANGE_END";

    private Environment() {}

    /**
     * Sets flags from environment variables. Setting both a flag and its variable is fatal; an unknown variable is
     * reported.
     */
    static void apply(Invocation call, JsonLog log) throws CommandFailure {
        Map<String, String> variables = new TreeMap<>(call.console().environment());
        FlagValues flags = call.flags();
        if (!flags.environmentTaken()) {
            return; // already applied; some commands read their settings twice
        }
        // The Helm chart sets variables in a member's pod, where commands with flags of their own must work too.
        boolean inPod = variables.containsKey("BINNACLE_STATEFULSET");
        Set<String> used = new HashSet<>();
        Set<String> shadowed = new HashSet<>();
        for (Flag flag : call.command().inheritedFlags()) {
            String name = name(flag);
            String value = variables.getOrDefault(name, "");
            if (flags.given(flag.name())) {
                (inPod ? used : shadowed).add(name);
            } else if (!value.isEmpty()) {
                used.add(name);
                set(flags, flag.name(), value);
            }
        }
        boolean watch = call.command().name().equals("watch");
        for (Map.Entry<String, String> variable : variables.entrySet()) {
            String name = variable.getKey();
            if (shadowed.contains(name)) {
                log.line(
                        "fatal",
                        "conflicting environment variable is shadowed by corresponding command-line flag"
                                + " (either unset environment variable or disable flag))",
                        "environment-variable",
                        name,
                        "stacktrace",
                        "none");
                throw CommandFailure.silent(Exits.ERROR);
            }
            boolean known = used.contains(name) || (watch && (name.equals(WATCH_KEY) || name.equals(WATCH_RANGE_END)));
            if (name.startsWith(PREFIX) && !known) {
                log.line(
                        "warn",
                        "unrecognized environment variable",
                        "environment-variable",
                        name + "=" + variable.getValue());
            }
        }
    }

    private static void set(FlagValues flags, String name, String value) {
        try {
            flags.set(name, value);
        } catch (GoNumbers.Malformed e) {
            return; // silently ignored
        }
    }

    static String name(Flag flag) {
        return PREFIX + flag.name().toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Prints each flag's current value, one per line. */
    static void dump(Invocation call) {
        for (Flag flag : call.command().inheritedFlags()) {
            if (!flag.hidden()) call.err().line(name(flag) + "=" + call.flags().text(flag.name()));
        }
    }
}
