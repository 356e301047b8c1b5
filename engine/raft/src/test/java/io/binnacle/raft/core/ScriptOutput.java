package io.binnacle.raft.core;

import io.binnacle.raft.RaftLogger;
import java.util.List;
import java.util.Locale;

/**
 * Collects a script command's output, optionally indented. Text is included unless silenced; log lines are filtered by
 * level.
 */
final class ScriptOutput implements RaftLogger {

    private final StringBuilder text = new StringBuilder();
    private String level = "debug"; // the lowest level shown; at "none", all output is off
    private int indent;

    private static final List<String> LEVELS = List.of("debug", "info", "warn", "error", "none");

    String level() {
        return level;
    }

    void level(String lowest) {
        if (!LEVELS.contains(lowest)) throw new IllegalArgumentException("log level " + lowest);
        level = lowest;
    }

    @Override
    public boolean takes(Level lineLevel) {
        return LEVELS.indexOf(lineLevel.name().toLowerCase(Locale.ROOT)) >= LEVELS.indexOf(level);
    }

    @Override
    public void log(Level lineLevel, String line) {
        if (takes(lineLevel)) print(lineLevel.name() + " " + line + "\n");
    }

    void print(String lines) {
        if (level.equals("none")) return;
        String margin = "  ".repeat(indent);
        for (String line : lines.split("\n", -1)) {
            if (!line.isEmpty()) text.append(margin).append(line).append('\n');
        }
    }

    void indented(Runnable action) {
        indent++;
        action.run();
        indent--;
    }

    String take() {
        String taken = text.toString().stripTrailing();
        text.setLength(0);
        return taken.isEmpty() ? "ok" : taken;
    }
}
