package io.binnacle.objects;

import java.io.IOException;
import java.io.InputStream;

/** Limits the rates at which a store is written and read. Thread-safe. */
public final class ThrottledStore extends ForwardingStore {
    private final RateLimit uploads;
    private final RateLimit downloads;

    /** Takes ownership of the store. */
    public ThrottledStore(ObjectStore store, RateLimit uploads, RateLimit downloads) {
        super(store);
        this.uploads = uploads;
        this.downloads = downloads;
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        return super.create(name, out -> content.writeTo(uploads.pace(out)));
    }

    @Override
    public InputStream read(String name, long offset) throws IOException {
        return downloads.pace(super.read(name, offset));
    }
}
