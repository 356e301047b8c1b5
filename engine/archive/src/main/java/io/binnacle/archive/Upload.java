package io.binnacle.archive;

import io.binnacle.archive.format.Encryption;
import io.binnacle.archive.format.HashedOutput;
import io.binnacle.archive.format.Keyring;
import io.binnacle.archive.format.ObjectName;
import io.binnacle.archive.journal.Item;
import io.binnacle.objects.ObjectStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/** One object on its way into a store: encrypts and hashes the content, and reads it back. Used once. */
final class Upload {

    /** The store took an object, and does not return the same bytes. */
    static final class NotKept extends IOException {
        final ObjectName name;

        private NotKept(ObjectStore store, ObjectName name) {
            super(store.location() + " accepted " + name.path() + " but does not return it as it was written");
            this.name = name;
        }
    }

    private final ObjectStore store;
    private final Keyring keys;
    private @Nullable Item written;

    /** Takes the keys to encrypt with, or none to store the content as it is. */
    Upload(ObjectStore store, Keyring keys) {
        this.store = store;
        this.keys = keys;
    }

    /**
     * Stores the content of {@code draft} under a name; null if other bytes have that name.
     *
     * @throws NotKept and leaves it to the caller to remove the object
     */
    @Nullable
    Item put(Item draft, ObjectName name, ObjectStore.Content content) throws IOException {
        boolean created = store.create(name.path(), out -> {
            HashedOutput stored = new HashedOutput(out);
            OutputStream sealed = keys.isEmpty() ? stored : Encryption.encrypt(stored, name, keys);
            content.writeTo(sealed);
            sealed.close();
            written = draft.storedAs(
                    name, stored.bytes(), stored.finish(), keys.isEmpty() ? draft.keyId() : keys.currentId());
        });
        if (written != null && isStored(store, written)) return written;
        if (created) throw new NotKept(store, name);
        return null;
    }

    /** Whether the store has exactly the bytes that the item describes. */
    static boolean isStored(ObjectStore store, Item item) throws IOException {
        try (InputStream in = store.read(item.path(), 0)) {
            HashedOutput stored = new HashedOutput(OutputStream.nullOutputStream());
            in.transferTo(stored);
            return stored.finish().equals(item.sha256());
        } catch (NoSuchFileException absent) {
            return false;
        }
    }

    /** Whether the store has an object, without downloading it. */
    static boolean exists(ObjectStore store, Item item) throws IOException {
        try (InputStream in = store.read(item.path(), Math.max(0, item.storedBytes() - 1))) {
            return in.read() >= 0;
        } catch (NoSuchFileException absent) {
            return false;
        }
    }
}
