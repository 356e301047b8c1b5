package io.binnacle.command;

import io.binnacle.base.text.HumanBytes;
import java.util.Locale;

/** A single-line progress bar on standard error, by default drawn only on a terminal. Not thread-safe. */
public final class ProgressBar {
    /** Hidden, since the help must match etcd's. */
    public static final Flag FLAG = Flag.of(
                    FlagType.STRING, "progress", "auto", "show progress on standard error (auto, always, never)")
            .hide();

    private static final long REDRAW_NANOS = 100_000_000;
    private static final int WIDTH = 30;

    private final Output out;
    private final boolean drawn;
    private final String what;
    private final long total;
    private final long began;
    private long lastDrawn;
    private long done;

    /**
     * Creates a bar at zero progress.
     *
     * @param mode {@code auto} (on a terminal), {@code always} or {@code never}
     * @param total the total units of work, or 0 if unknown
     */
    public ProgressBar(Console console, String mode, String what, long total) {
        this.out = console.err();
        this.drawn = mode.equals("always") || (mode.equals("auto") && console.terminal());
        this.what = what;
        this.total = total;
        this.began = System.nanoTime();
        this.lastDrawn = began;
    }

    /** A bar in the mode that the command's flag {@code --progress} names. */
    public ProgressBar(Invocation call, String what, long total) {
        this(call.console(), call.flags().string("progress"), what, total);
    }

    /** Whether the bar is displayed, so callers can skip work needed only for display. */
    public boolean drawn() {
        return drawn;
    }

    /** Records completed units of work. */
    public void add(long units) {
        done += units;
        long now = System.nanoTime();
        if (drawn && now - lastDrawn >= REDRAW_NANOS) {
            lastDrawn = now;
            draw(now);
        }
    }

    /** Draws immediately, since the next step reports no progress until it finishes. */
    public void show() {
        if (drawn) draw(System.nanoTime());
    }

    /** Draws the final state and ends the line. */
    public void end() {
        if (drawn) {
            draw(System.nanoTime());
            out.print("\n").flush();
        }
    }

    private void draw(long now) {
        StringBuilder line = new StringBuilder("\r").append(what).append("  ").append(HumanBytes.format(done));
        if (total > 0) {
            int filled = (int) Math.min(WIDTH, done * WIDTH / total);
            line.append(" / ")
                    .append(HumanBytes.format(total))
                    .append(" [")
                    .append("#".repeat(filled))
                    .append(".".repeat(WIDTH - filled))
                    .append("] ")
                    .append(String.format(Locale.ROOT, "%3d%%", Math.min(100, done * 100 / total)));
        }
        double seconds = Math.max(1, now - began) / 1e9;
        out.print(line + "  " + HumanBytes.format((long) (done / seconds)) + "/s ")
                .flush();
    }
}
