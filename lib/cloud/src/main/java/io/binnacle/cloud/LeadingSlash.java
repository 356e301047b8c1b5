package io.binnacle.cloud;

import io.binnacle.objects.ForwardingStore;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * A store whose prefix was given with a leading slash. Some servers keep that slash in a key; others drop it, and then
 * list nothing under it. So it is used only where objects already have it. Thread-safe.
 */
final class LeadingSlash extends ForwardingStore {
    private final CloudStore with;
    private final CloudStore without;
    private volatile @Nullable CloudStore chosen;

    LeadingSlash(CloudStore with, CloudStore without) {
        super(without);
        this.with = with;
        this.without = without;
    }

    @Override
    protected synchronized CloudStore target() throws IOException {
        CloudStore store = chosen;
        if (store == null) store = with.hasKeys() ? with : without;
        chosen = store;
        return store;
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
