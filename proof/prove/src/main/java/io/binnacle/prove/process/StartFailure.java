package io.binnacle.prove.process;

import java.util.List;
import org.jspecify.annotations.Nullable;

/** A server failed to become ready. */
public final class StartFailure extends Exception {
    private static final long serialVersionUID = 1;
    private static final int LINES_SHOWN_MAX = 25;

    private final transient List<String> lines;

    StartFailure(String name, @Nullable Integer exit, List<String> lines) {
        super(name + (exit == null ? " did not become ready in time" : " ended with " + exit) + "; its log ends:\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - LINES_SHOWN_MAX), lines.size())));
        this.lines = List.copyOf(lines);
    }

    /** A start that failed for a reason that needs no log. */
    public static StartFailure of(String name, String why) {
        return new StartFailure(name, null, List.of(why));
    }

    /** The last lines of its output. */
    public List<String> lines() {
        return lines;
    }
}
