package io.binnacle.console.source;

import io.binnacle.base.json.JsonObject;
import java.io.IOException;

/** The answer needs work that goes on in the background. Asking again waits for more of it. */
public final class Preparing extends IOException {
    private static final long serialVersionUID = 1;

    private final transient JsonObject progress;

    Preparing(Progress progress) {
        super(progress.what());
        this.progress = progress.json();
    }

    /** How far the work has come. */
    public JsonObject progress() {
        return progress;
    }
}
