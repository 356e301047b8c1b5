package io.binnacle.etcd.flags;

import io.binnacle.command.ShownLine;
import io.binnacle.etcd.flags.FlagValue.Invalid;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Settings from the command line and the environment. The syntax is that of Go's {@code flag} package: one or two
 * dashes, with the value after {@code =} or in the next argument. Booleans never consume the next argument, and the
 * last occurrence of a flag wins.
 */
public final class Flags {

    /** A known flag: its type and whether it has an effect in this release. */
    public record Definition(String name, FlagValue type, Support support) {
        /** The environment variable that sets it. */
        public String variable() {
            return support == Support.OWN ? OwnFlags.PREFIX + capitals(name) : Flags.variable(name);
        }
    }

    /** How this release handles a flag. */
    public enum Support {
        /** Implemented. */
        OBEYED,
        /** Accepted but has no effect; safe to ignore. */
        HARMLESS,
        /** Implemented under another name; see {@link OldFlags}. */
        RENAMED,
        /** Implemented, and unknown to etcd; see {@link OwnFlags}. */
        OWN
    }

    private final Map<String, Object> values = new LinkedHashMap<>();
    private final List<String> strays = new ArrayList<>();
    private final List<String> unknownKeys = new ArrayList<>();
    private final boolean ofFile;
    private boolean helpAsked;

    private Flags(boolean ofFile) {
        this.ofFile = ofFile;
    }

    /** Wraps the settings of a configuration file, which replace the command line and the environment. */
    static Flags ofFile(Map<String, Object> values, List<String> unknownKeys) {
        Flags flags = new Flags(true);
        flags.values.putAll(values);
        flags.unknownKeys.addAll(unknownKeys);
        return flags;
    }

    /**
     * Parses the arguments.
     *
     * @throws FlagError for the first invalid argument, with etcd's message
     */
    public static Flags parse(List<String> arguments) throws FlagError {
        Flags flags = new Flags(false);
        int at = 0;
        while (at < arguments.size() && !flags.helpAsked) {
            String argument = arguments.get(at);
            if (argument.length() < 2 || argument.charAt(0) != '-') break;
            at++;
            if (argument.equals("--")) break;
            String body = argument.substring(argument.startsWith("--") ? 2 : 1);
            if (body.isEmpty() || body.startsWith("-") || body.startsWith("=")) {
                throw new FlagError("bad flag syntax: " + argument);
            }
            String next = at < arguments.size() ? arguments.get(at) : null;
            if (flags.take(body, next)) at++;
        }
        if (!flags.helpAsked) flags.strays.addAll(arguments.subList(at, arguments.size()));
        return flags;
    }

    /** Parses one flag. Returns true if it consumed the next argument. */
    private boolean take(String body, @Nullable String next) throws FlagError {
        int equals = body.indexOf('=');
        String name = equals < 0 ? body : body.substring(0, equals);
        String word = equals < 0 ? null : body.substring(equals + 1);
        Definition definition = EtcdFlags.all().get(name);
        if (definition == null) {
            if (name.equals("h") || name.equals("help")) {
                helpAsked = true;
                return false;
            }
            throw new FlagError("flag provided but not defined: -" + name);
        }
        boolean usedNext = false;
        if (word == null && definition.type().isBoolean()) word = "true";
        if (word == null) {
            if (next == null) throw new FlagError("flag needs an argument: -" + name);
            word = next;
            usedNext = true;
        }
        try {
            set(definition, word);
        } catch (Invalid invalid) {
            throw new FlagError(
                    definition.type() == FlagValue.BOOL
                            ? "invalid boolean value \"" + word + "\" for -" + name + ": " + invalid.getMessage()
                            : "invalid value \"" + word + "\" for flag -" + name + ": " + invalid.getMessage());
        }
        return usedNext;
    }

    private void set(Definition definition, String word) throws Invalid {
        Object value = definition.type().read(word);
        // Feature gates are the only type whose repeated values accumulate.
        if (definition.type() == FlagValue.GATES && values.get(definition.name()) instanceof String before) {
            value = before + "," + word;
        }
        boolean keepsDefault = definition.type() == FlagValue.URLS && word.isEmpty();
        if (!keepsDefault) {
            values.put(definition.name(), value);
        } else {
            values.putIfAbsent(definition.name(), KEEP_DEFAULT);
        }
    }

    private static final Object KEEP_DEFAULT = new Object();

    /**
     * Fills in unset flags from {@code ETCD_…} and {@code BINNACLE_…} variables. As in etcd, flags are processed in
     * name order, an invalid value does not stop the rest from being read, and the last invalid value is the one
     * reported.
     *
     * @param used receives the name and value of each variable used
     * @param unrecognized receives {@code NAME=value} for variables that match no flag or are empty, with passwords
     *     removed. Of a {@code BINNACLE_…} variable it gets only the name, since JVM options may hold any secret
     * @throws ConfigError if both a variable and its flag are set, or a value is invalid
     */
    public void takeEnvironment(
            Map<String, String> environment, BiConsumer<String, String> used, Consumer<String> unrecognized)
            throws ConfigError {
        Set<String> known = new HashSet<>();
        ConfigError wrong = null;
        for (Definition definition : new TreeMap<>(EtcdFlags.all()).values()) {
            String variable = definition.variable();
            String word = environment.get(variable);
            if (word == null) continue;
            if (values.containsKey(definition.name())) throw ConfigError.shadowed(variable);
            if (word.isEmpty()) continue;
            known.add(variable);
            try {
                set(definition, word);
                used.accept(variable, word);
            } catch (Invalid invalid) {
                wrong = new ConfigError("invalid value \"" + word + "\" for " + variable + ": " + invalid.getMessage());
            }
        }
        environment.forEach((variable, word) -> {
            if (variable.startsWith("ETCD_") && !known.contains(variable)) {
                unrecognized.accept(variable + "=" + ShownLine.value(variable, word));
            }
        });
        for (String variable : OwnFlags.variablesIn(environment)) {
            if (!known.contains(variable)) unrecognized.accept(variable);
        }
        if (wrong != null) throw wrong;
    }

    /** The environment variable name for one of etcd's flags. */
    public static String variable(String flag) {
        return "ETCD_" + capitals(flag);
    }

    private static String capitals(String flag) {
        return flag.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    /** Maps flags from earlier releases of etcd to their current equivalents; see {@link OldFlags#take}. */
    public void takeOldNames(BiConsumer<String, String> onOldName) throws ConfigError {
        OldFlags.take(values, onOldName);
    }

    /** Sets a flag that takes text, whatever it was. */
    public void replace(String name, String text) {
        values.put(name, text);
    }

    /** Sets a flag that takes a list, whatever it was. */
    public void replace(String name, List<String> texts) {
        values.put(name, texts);
    }

    /** Whether these settings came from a configuration file. */
    public boolean ofFile() {
        return ofFile;
    }

    /** Unrecognized keys in the file. Nested keys are given as dotted paths. */
    public List<String> unknownKeys() {
        return unknownKeys;
    }

    public boolean helpAsked() {
        return helpAsked;
    }

    /** Non-flag arguments. */
    public List<String> strays() {
        return strays;
    }

    /** Flags that were set but have no effect. Excludes pre-1.0 etcd flags, which are ignored silently. */
    public List<String> harmless() {
        List<String> names = new ArrayList<>();
        for (String name : values.keySet()) {
            Definition definition = EtcdFlags.all().get(name);
            if (definition != null
                    && definition.support() == Support.HARMLESS
                    && definition.type() != FlagValue.IGNORED) {
                names.add(name);
            }
        }
        return names;
    }

    /** Whether the flag was set, from any source. */
    public boolean isSet(String name) {
        return values.containsKey(name);
    }

    public String text(String name, String otherwise) {
        return values.get(name) instanceof String text ? text : otherwise;
    }

    public boolean bool(String name, boolean otherwise) {
        return values.get(name) instanceof Boolean bool ? bool : otherwise;
    }

    public long number(String name, long otherwise) {
        return values.get(name) instanceof Long number ? number : otherwise;
    }

    /** A number clamped to the range of {@code int}. */
    public int integer(String name, int otherwise) {
        return Math.clamp(number(name, otherwise), Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /** A number for which zero or less also selects the default. */
    public long positive(String name, long otherwise) {
        long given = number(name, 0);
        return given > 0 ? given : otherwise;
    }

    public List<String> list(String name, List<String> otherwise) {
        if (!(values.get(name) instanceof List<?> list)) return otherwise;
        return list.stream().map(String.class::cast).toList();
    }
}
