package io.binnacle.etcdbrctl.restore;

import io.binnacle.base.text.ReportText;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Console;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagType;
import io.binnacle.command.Invocation;
import io.binnacle.command.ProgressBar;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cli.Options;
import io.binnacle.toolkit.restore.RestoreProgress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Shows a restore's progress on standard error: a bar for each phase, or a line of JSON each second. */
final class ProgressDisplay implements Consumer<RestoreProgress> {
    static final Flag FLAG = Flag.of(
                    FlagType.STRING, "progress", "auto", "show progress: auto (on a terminal), always, never or json")
            .offering("auto", "always", "never", "json");

    private static final long LINE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final Console console;
    private final String mode;
    private final Log log;
    private RestoreProgress.Phase phase = RestoreProgress.Phase.WAITING;
    private @Nullable ProgressBar bar;
    private long shownBytes;
    private long shownNanos;

    ProgressDisplay(Invocation call) throws CommandFailure {
        console = call.console();
        log = Log.of(call);
        mode = call.flags().string(FLAG.name());
        if (!FLAG.candidates().contains(mode)) {
            throw Options.invalid("--progress must be auto, always, never or json");
        }
    }

    @Override
    public void accept(RestoreProgress progress) {
        boolean began = progress.phase() != phase;
        phase = progress.phase();
        if (!mode.equals("json")) {
            draw(progress, began);
        } else if (began || System.nanoTime() - shownNanos >= LINE_NANOS) {
            shownNanos = System.nanoTime();
            console.err().line(progress.json()).flush();
        }
    }

    /** Logs a line about a long step, where no terminal can show the bar. */
    void note(String line) {
        if (mode.equals("auto") && !console.terminal()) log.info(line);
    }

    private void draw(RestoreProgress progress, boolean began) {
        long done = progress.doneBytes();
        if (began || done < shownBytes) {
            if (bar != null) bar.end();
            long total = progress.totalBytes();
            bar = total == 0 ? null : new ProgressBar(console, mode, ReportText.of(phase), total);
        } else if (bar != null) {
            bar.add(done - shownBytes);
        }
        shownBytes = done;
    }
}
