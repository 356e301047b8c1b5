package io.binnacle.base.command;

import java.util.Locale;
import java.util.function.LongSupplier;

/** A progress bar on one line of a terminal; draws nothing where there is no terminal. One thread. */
public final class ProgressBar {
    private static final long REDRAW_NANOS = 100_000_000;
    private static final int WIDTH = 30;

    private final Output out;
    private final boolean drawn;
    private final String what;
    private final long total;
    private final LongSupplier clockNanos;
    private final long began;
    private long lastDrawn;
    private long done;

    /**
     * A bar that has not begun.
     *
     * @param mode {@code auto} (on a terminal), {@code always} or {@code never}
     * @param total units of the whole work, 0 where nobody knows
     */
    public ProgressBar(Console console, String mode, String what, long total, LongSupplier clockNanos) {
        this.out = console.err();
        this.drawn = mode.equals("always") || (mode.equals("auto") && console.terminal());
        this.what = what;
        this.total = total;
        this.clockNanos = clockNanos;
        this.began = clockNanos.getAsLong();
        this.lastDrawn = began;
    }

    /** Whether anything is drawn, so that what only serves the drawing can be left out. */
    public boolean drawn() {
        return drawn;
    }

    /** Adds units that are done. */
    public void add(long units) {
        done += units;
        long now = clockNanos.getAsLong();
        if (drawn && now - lastDrawn >= REDRAW_NANOS) {
            lastDrawn = now;
            draw(now);
        }
    }

    /** Draws at once, since the next step reports no progress until it is done. */
    public void show() {
        if (drawn) draw(clockNanos.getAsLong());
    }

    /** Draws the last state and ends the line. */
    public void end() {
        if (drawn) {
            draw(clockNanos.getAsLong());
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
