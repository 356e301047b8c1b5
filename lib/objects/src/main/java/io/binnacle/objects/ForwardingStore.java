package io.binnacle.objects;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/** Passes every call to another store. A subclass overrides the calls that it changes. */
public abstract class ForwardingStore implements ObjectStore {
    private final ObjectStore store;

    /** Takes ownership of the store. */
    protected ForwardingStore(ObjectStore store) {
        this.store = store;
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        return store.create(name, content);
    }

    @Override
    public InputStream read(String name, long offset) throws IOException {
        return store.read(name, offset);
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
