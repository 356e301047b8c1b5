package io.binnacle.objects;

import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.NoSuchFileException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;

/** A store on the heap, whose objects a test can inspect, damage and protect. Thread-safe. */
public final class MemoryStore implements ObjectStore {
    private record Entry(Bytes bytes, Instant created) {}

    private final NavigableMap<String, Entry> objects = new ConcurrentSkipListMap<>();
    private final Set<String> retained = ConcurrentHashMap.newKeySet();
    private final InstantSource clock;

    public MemoryStore() {
        this(InstantSource.system());
    }

    public MemoryStore(InstantSource clock) {
        this.clock = clock;
    }

    /** Stores an object, replacing any of that name. */
    public void put(String name, byte[] bytes) {
        objects.put(name, new Entry(Bytes.of(bytes.clone()), clock.instant()));
    }

    /** A copy of an existing object. */
    public byte[] bytes(String name) {
        return Check.present(objects.get(name)).bytes().toByteArray();
    }

    /** All names, in order. */
    public List<String> names() {
        return List.copyOf(objects.keySet());
    }

    /** Puts an object under retention, so that it cannot be deleted. */
    public void protect(String name) {
        retained.add(name);
    }

    @Override
    public boolean create(String name, Content content) throws IOException {
        ObjectNames.checked(name);
        var out = new ByteArrayOutputStream();
        content.writeTo(out);
        return objects.putIfAbsent(name, new Entry(Bytes.of(out.toByteArray()), clock.instant())) == null;
    }

    @Override
    public InputStream read(String name, long offset) throws IOException {
        Entry entry = objects.get(ObjectNames.checked(name));
        if (entry == null) throw new NoSuchFileException(name, null, "no such object");
        var in = new ByteArrayInputStream(entry.bytes().toByteArray());
        in.skipNBytes(Math.min(offset, in.available()));
        return in;
    }

    @Override
    public List<StoredObject> list(String folder, String after) throws IOException {
        ObjectNames.checkedFolder(folder);
        List<StoredObject> found = new ArrayList<>();
        objects.tailMap(after, false).forEach((name, entry) -> {
            if (name.startsWith(folder)) {
                found.add(new StoredObject(name, entry.bytes().length(), entry.created()));
            }
        });
        return found;
    }

    @Override
    public boolean delete(String name) throws IOException {
        if (retained.contains(ObjectNames.checked(name))) return false;
        objects.remove(name);
        return true;
    }

    @Override
    public String location() {
        return "memory";
    }

    @Override
    public void close() {}
}
