package io.binnacle.cloud;

import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A store whose prefix was given with a leading slash. Some servers keep that slash in a key; others drop it, and then
 * list nothing under it. So it is used only where objects already have it. Thread-safe.
 */
final class LeadingSlash implements ObjectStore {
    private final CloudStore with;
    private final CloudStore without;
    private volatile @Nullable CloudStore chosen;

    LeadingSlash(CloudStore with, CloudStore without) {
        this.with = with;
        this.without = without;
    }

    private synchronized CloudStore store() throws IOException {
        CloudStore store = chosen;
        if (store == null) store = with.hasKeys() ? with : without;
        chosen = store;
        return store;
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        return store().create(name, content);
    }

    @Override
    public InputStream read(String name, long offset) throws IOException {
        return store().read(name, offset);
    }

    @Override
    public List<StoredObject> list(String folder, String after) throws IOException {
        return store().list(folder, after);
    }

    @Override
    public boolean delete(String name) throws IOException {
        return store().delete(name);
    }

    @Override
    public String location() {
        return (chosen == with ? with : without).location();
    }

    @Override
    public void close() {
        with.close();
        without.close();
    }
}
