package io.binnacle.toolkit.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.Pin;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Unrestorable;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Keeps garbage collection away from a plan's objects, if the store lets us write that down. */
final class BestEffortPin implements AutoCloseable {
    private static final Duration TTL = Duration.ofHours(1);

    private final Consumer<String> warnings;
    private @Nullable Pin pin;

    BestEffortPin(Consumer<String> warnings) {
        this.warnings = warnings;
    }

    void begin(Archive archive, Plan plan) throws Unrestorable {
        try {
            pin = archive.pin(plan, TTL);
        } catch (Unrestorable pruned) {
            throw pruned;
        } catch (IOException e) {
            goOnWithout(e);
        }
    }

    /** Cheap unless a renewal is due. */
    void renew() {
        try {
            if (pin != null) pin.renewIfDue();
        } catch (IOException e) {
            goOnWithout(e);
        }
    }

    private void goOnWithout(IOException cause) {
        pin = null;
        warnings.accept("reading the backup without protection from garbage collection: " + Log.describe(cause));
    }

    @Override
    public void close() {
        try {
            if (pin != null) pin.close();
        } catch (IOException e) {
            warnings.accept("the backup stays pinned for up to an hour: " + Log.describe(e));
        }
    }
}
