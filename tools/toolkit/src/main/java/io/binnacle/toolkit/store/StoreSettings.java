package io.binnacle.toolkit.store;

import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.RateLimit;
import io.binnacle.objects.ThrottledStore;
import java.io.IOException;
import java.nio.file.Path;

/** A store as its flags describe it. Thread-safe. */
public final class StoreSettings {
    interface Opener {
        ObjectStore open(boolean mustExist) throws IOException;
    }

    private final boolean configured;
    private final Path tempDirectory;
    private final Opener opener;
    private final RateLimit uploads;
    private final RateLimit downloads;

    StoreSettings(boolean configured, Path tempDirectory, Opener opener, RateLimit uploads, RateLimit downloads) {
        this.configured = configured;
        this.tempDirectory = tempDirectory;
        this.opener = opener;
        this.uploads = uploads;
        this.downloads = downloads;
    }

    /** Whether a provider, folder or URL was named. If not, {@link #open} gives the Local store. */
    public boolean isConfigured() {
        return configured;
    }

    /** Where temporary files go. It may not exist yet. */
    public Path tempDirectory() {
        return tempDirectory;
    }

    /** Reads the credentials, but sends no request. All stores opened from these settings share the rate limits. */
    public ObjectStore open() throws IOException {
        return new ThrottledStore(opener.open(false), uploads, downloads);
    }

    /** Like {@link #open}, for commands that only read: a missing folder is a mistake, not an empty store. */
    public ObjectStore openExisting() throws IOException {
        return new ThrottledStore(opener.open(true), uploads, downloads);
    }
}
