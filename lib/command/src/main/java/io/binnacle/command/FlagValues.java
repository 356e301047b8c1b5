package io.binnacle.command;

import io.binnacle.base.Check;
import io.binnacle.base.text.GoNumbers;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** The values of a command's flags, with defaults for those not given. Not thread-safe. */
public final class FlagValues {
    private final Map<String, Flag> flags = new LinkedHashMap<>();
    private final Map<String, Object> values = new LinkedHashMap<>();
    private final Set<String> given = new HashSet<>();
    private final boolean days;
    private boolean environmentTaken;

    FlagValues(Command command) {
        days = command.takesDays();
        for (Flag flag : command.allFlags()) {
            flags.put(flag.name(), flag);
            reset(flag.name());
        }
    }

    /** Gives a flag its default value, as if it had not been given. */
    public void reset(String name) {
        Flag flag = known(name);
        given.remove(name);
        try {
            values.put(flag.name(), flag.type().parse(flag.initial(), days));
        } catch (GoNumbers.Malformed e) {
            throw new IllegalArgumentException("initial value of --" + flag.name(), e);
        }
    }

    /** Parses and sets a flag's value and marks it as given. A list flag appends to previously given values. */
    public void set(String name, String text) throws GoNumbers.Malformed {
        Flag flag = known(name);
        Object value = flag.type().parse(text, days);
        if (flag.type() == FlagType.STRINGS && given.contains(name)) {
            List<String> more = FlagType.strings(value);
            value = Stream.concat(strings(name).stream(), more.stream()).toList();
        }
        values.put(name, value);
        given.add(name);
    }

    /** Records that environment variables have been applied; false if they already were. */
    public boolean environmentTaken() {
        boolean first = !environmentTaken;
        environmentTaken = true;
        return first;
    }

    private Flag known(String name) {
        Flag flag = flags.get(name);
        if (flag == null) throw new IllegalArgumentException("undefined flag --" + name);
        return flag;
    }

    public boolean has(String name) {
        return flags.containsKey(name);
    }

    /** Whether the flag was given, on the command line or through {@link #set}. */
    public boolean given(String name) {
        return given.contains(known(name).name());
    }

    public boolean bool(String name) {
        return (Boolean) value(name);
    }

    public String string(String name) {
        return (String) value(name);
    }

    public List<String> strings(String name) {
        return FlagType.strings(value(name));
    }

    /** The value of a numeric flag; unsigned values are returned as their raw 64 bits. */
    public long number(String name) {
        return (Long) value(name);
    }

    public long nanos(String name) {
        return (Long) value(name);
    }

    /** The value in its canonical text form. */
    public String text(String name) {
        return known(name).type().format(value(name));
    }

    /** The value as a command line gives it. */
    public String argument(String name) {
        return known(name).type() == FlagType.STRINGS ? String.join(",", strings(name)) : text(name);
    }

    private Object value(String name) {
        return Check.present(values.get(known(name).name()));
    }
}
