package io.binnacle.console.source;

import io.binnacle.console.source.ProgressMeter.Progress;
import java.io.IOException;

/** The answer needs work that goes on in the background. Asking again waits for more of it. */
public final class Preparing extends IOException {
    private static final long serialVersionUID = 1;

    private final transient Progress progress;

    Preparing(ProgressMeter progress) {
        super(progress.read().what());
        this.progress = progress.read();
    }

    public Progress progress() {
        return progress;
    }

    /** Something that may not be prepared yet. */
    public interface Question<T> {
        T ask() throws IOException;
    }

    /** Asks until the work in the background is done, or fails. */
    public static <T> T await(Question<T> question) throws IOException {
        while (true) {
            try {
                return question.ask();
            } catch (Preparing _) {
                // the work is still running, and the next attempt waits for it again
            }
        }
    }
}
