package io.binnacle.etcd.config;

import io.binnacle.base.text.GoDuration;
import io.binnacle.base.text.GoQuote;
import io.binnacle.etcd.flags.ConfigError;
import io.binnacle.etcd.flags.Flags;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.actions.Mode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the autopilot's settings. */
final class AutopilotFlags {

    private static final Logger LOG = LoggerFactory.getLogger(AutopilotFlags.class);

    private static final Pattern SWITCH = Pattern.compile("(.+)=(?:(on|true)|off|false)");
    private static final Pattern LIMIT = Pattern.compile("(.+)=([1-9]\\d{0,17})([a-zA-Z]*)");
    private static final Map<String, Long> UNITS = Map.of(
            "",
            1L,
            "kB",
            1_000L,
            "MB",
            1_000_000L,
            "GB",
            1_000_000_000L,
            "KiB",
            1L << 10,
            "MiB",
            1L << 20,
            "GiB",
            1L << 30);
    /** Each put is compared with each prefix. */
    private static final int LIMITS_MAX = 64;

    /** Less is surely a mistake, such as a number of seconds in a file, which counts as nanoseconds. */
    private static final long PATIENCE_NANOS_MIN = TimeUnit.SECONDS.toNanos(1);

    private AutopilotFlags() {}

    static AutopilotSettings settings(Flags flags) throws ConfigError {
        long patience = flags.number("autopilot-patience", AutopilotSettings.DEFAULT.patienceNanos());
        if (patience < PATIENCE_NANOS_MIN) {
            throw new ConfigError(
                    "--autopilot-patience must be at least 1s (set to " + GoDuration.format(patience) + ")");
        }
        Mode usual = PodFlags.given(flags) ? Mode.FULL : AutopilotSettings.DEFAULT.mode();
        Mode mode = mode(flags.text("autopilot", usual.label()));
        Map<String, Long> limits = limits(flags.text("prefix-limits", ""));
        var settings = new AutopilotSettings(mode, patience, limits, switches(flags.text("autopilot-actions", "")));
        if (!settings.allows(Action.LIMIT_PREFIX) && !limits.isEmpty()) {
            LOG.warn("--prefix-limits has no effect with --autopilot=off or limit-prefix=off");
        }
        for (Action needed : List.of(Action.REJOIN, Action.REMOVE_MEMBER, Action.PROMOTE, Action.SCALE_DOWN)) {
            if (PodFlags.given(flags) && !settings.allows(needed))
                throw new ConfigError(
                        "--statefulset needs the action " + needed.label() + ": use --autopilot=full, and leave it on");
        }
        return settings;
    }

    private static Map<Action, Boolean> switches(String text) throws ConfigError {
        Map<Action, Boolean> switches = new EnumMap<>(Action.class);
        for (String item : text.isBlank() ? new String[0] : text.split(",", -1)) {
            Matcher parts = SWITCH.matcher(item.strip().toLowerCase(Locale.ROOT));
            if (!parts.matches()) {
                throw new ConfigError(
                        "--autopilot-actions: " + GoQuote.quote(item) + " is not ACTION=on or ACTION=off");
            }
            Action action = action(parts.group(1));
            if (switches.put(action, parts.group(2) != null) != null) {
                throw new ConfigError("--autopilot-actions names " + action.label() + " twice");
            }
        }
        return switches;
    }

    private static Action action(String word) throws ConfigError {
        List<String> known = new ArrayList<>();
        for (Action action : Action.values()) {
            boolean isFirst = action.firstStep() == action;
            if (isFirst) known.add(action.label());
            if (!action.label().equals(word)) continue;
            if (isFirst) return action;
            throw new ConfigError("--autopilot-actions: " + word + " completes "
                    + action.firstStep().label() + ", and is switched with it");
        }
        throw new ConfigError(
                "--autopilot-actions: " + GoQuote.quote(word) + " is none of " + String.join(", ", known));
    }

    private static Map<String, Long> limits(String text) throws ConfigError {
        Map<String, Long> limits = new HashMap<>();
        for (String item : text.isEmpty() ? new String[0] : text.split(",", -1)) {
            Matcher limit = LIMIT.matcher(item.strip());
            Long unit = limit.matches() ? UNITS.get(limit.group(3)) : null;
            if (unit == null || Long.parseLong(limit.group(2)) > Long.MAX_VALUE / unit) {
                throw new ConfigError("--prefix-limits: " + GoQuote.quote(item)
                        + " is not PREFIX=SIZE, with a whole size above 0 in bytes, kB, MB, GB, KiB, MiB or GiB");
            }
            if (limits.put(limit.group(1), Long.parseLong(limit.group(2)) * unit) != null) {
                throw new ConfigError("--prefix-limits names " + GoQuote.quote(limit.group(1)) + " twice");
            }
        }
        if (limits.size() > LIMITS_MAX)
            throw new ConfigError("--prefix-limits takes at most " + LIMITS_MAX + " prefixes");
        return limits;
    }

    private static Mode mode(String word) throws ConfigError {
        for (Mode mode : Mode.values()) {
            if (mode.label().equalsIgnoreCase(word.strip())) return mode;
        }
        throw new ConfigError("--autopilot must be off, self or full (set to " + GoQuote.quote(word) + ")");
    }
}
