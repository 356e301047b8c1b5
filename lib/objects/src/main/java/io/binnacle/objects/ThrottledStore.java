package io.binnacle.objects;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Limits the rates at which a store is written and read. Thread-safe. */
public final class ThrottledStore implements ObjectStore {
    private final ObjectStore store;
    private final RateLimit uploads;
    private final RateLimit downloads;

    /** Takes ownership of the store. */
    public ThrottledStore(ObjectStore store, RateLimit uploads, RateLimit downloads) {
        this.store = store;
        this.uploads = uploads;
        this.downloads = downloads;
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        return store.create(name, out -> content.writeTo(uploads.pace(out)));
    }

    @Override
    public InputStream read(String name, long offset) throws IOException {
        return downloads.pace(store.read(name, offset));
    }

    @Override
    public List<StoredObject> list(String folder, String after) throws IOException {
        return store.list(folder, after);
    }

    @Override
    public boolean delete(String name) throws IOException {
        return store.delete(name);
    }

    @Override
    public String location() {
        return store.location();
    }

    @Override
    public void close() throws IOException {
        store.close();
    }
}
