package io.binnacle.console.source;

import io.binnacle.console.source.ProgressMeter.Progress;
import java.io.IOException;
import org.apache.commons.io.function.IOSupplier;

/** The answer needs work that goes on in the background. Asking again waits for more of it. */
public final class Preparing extends IOException {
    private final transient Progress progress;

    Preparing(ProgressMeter progress) {
        super(progress.read().what());
        this.progress = progress.read();
    }

    public Progress progress() {
        return progress;
    }

    /** Asks until the work in the background is done, or fails. */
    public static <T> T await(IOSupplier<T> question) throws IOException {
        while (true) {
            try {
                return question.get();
            } catch (Preparing _) {
                // the work is still running, and the next attempt waits for it again
            }
        }
    }
}
