package io.binnacle.objects;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Limits the rates at which a store is written and read. Owns that store. Thread-safe. */
public record ThrottledStore(ObjectStore store, RateLimit uploads, RateLimit downloads) implements ObjectStore {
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
    public List<String> limits() throws IOException {
        return store.limits();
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
