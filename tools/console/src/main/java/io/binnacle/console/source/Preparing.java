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
}
