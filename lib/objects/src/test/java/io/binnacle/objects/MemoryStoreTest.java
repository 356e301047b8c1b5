package io.binnacle.objects;

import java.util.HashMap;
import java.util.Map;

final class MemoryStoreTest extends StoreContract {
    private final Map<String, MemoryStore> stores = new HashMap<>();

    @Override
    protected ObjectStore open(String prefix) {
        return new FaultyStore(stores.computeIfAbsent(prefix, unused -> new MemoryStore()));
    }
}
