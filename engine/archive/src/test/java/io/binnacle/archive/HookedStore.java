package io.binnacle.archive;

import io.binnacle.objects.ForwardingStore;
import io.binnacle.objects.ObjectStore;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Lets a test act before and after each request. */
final class HookedStore extends ForwardingStore {

    /** Is told of events such as {@code create NAME} and {@code created NAME}. */
    interface Hook {
        void on(String event) throws IOException;
    }

    private final Hook hook;

    /** Leaves the store open, so that a test can go on using it. */
    HookedStore(ObjectStore store, Hook hook) {
        super(store);
        this.hook = hook;
    }

    /** Acts at the first event that begins with the text. */
    static HookedStore once(ObjectStore store, String text, Hook hook) {
        AtomicInteger times = new AtomicInteger();
        return new HookedStore(store, event -> {
            if (event.startsWith(text) && times.getAndIncrement() == 0) hook.on(event);
        });
    }

    /** A store whose user dies between storing an object and recording it. */
    static HookedStore crashing(ObjectStore store) {
        return once(store, "created v2/", unused -> {
            throw new IOException("killed");
        });
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        hook.on("create " + name);
        boolean created = super.create(name, content);
        hook.on("created " + name);
        return created;
    }

    @Override
    public InputStream read(String name, long offset) throws IOException {
        hook.on("read " + name);
        return super.read(name, offset);
    }

    @Override
    public List<StoredObject> list(String folder, String after) throws IOException {
        hook.on("list " + folder);
        List<StoredObject> listing = super.list(folder, after);
        hook.on("listed " + folder);
        return listing;
    }

    @Override
    public boolean delete(String name) throws IOException {
        hook.on("delete " + name);
        return super.delete(name);
    }

    @Override
    public void close() {}
}
