package io.binnacle.toolkit.store;

import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.RateLimit;
import io.binnacle.objects.ThrottledStore;
import java.io.IOException;
import java.nio.file.Path;

/**
 * A store as its flags describe it. Thread-safe.
 *
 * @param isConfigured whether a provider, folder or URL was named. If not, {@link #open} gives the Local store
 * @param tempDirectory where temporary files go. It may not exist yet
 */
public record StoreSettings(
        boolean isConfigured, Path tempDirectory, Opener opener, RateLimit uploads, RateLimit downloads) {
    interface Opener {
        ObjectStore open(boolean mustExist) throws IOException;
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
