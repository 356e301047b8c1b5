package io.binnacle.objects;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.List;

/**
 * The objects under one prefix of a bucket or folder. Names are relative to that prefix and use {@code /} as separator.
 * An object appears whole or not at all, and never changes. Every call ends or fails in bounded time once the store
 * stops making progress. Thread-safe.
 */
public interface ObjectStore extends Closeable {

    /** Produces an object's bytes, whose number need not be known in advance. Called at most once. */
    @FunctionalInterface
    interface Content {
        /** Writes the bytes. Closing {@code out} has no effect: only a normal return completes the object. */
        void writeTo(OutputStream out) throws IOException;
    }

    /**
     * Stores an object durably unless the name is taken. If the content fails, nothing appears. If the store fails, the
     * whole object may have appeared.
     *
     * @return false if the name was taken, possibly by an attempt of this call whose response was lost
     */
    boolean create(String name, Content content) throws IOException;

    /**
     * Reads an object from an offset. A transfer that is cut short throws; it never looks like the end.
     *
     * @throws NoSuchFileException if there is no such object
     * @throws ArchivedObject if it lies in an archive tier
     */
    InputStream read(String name, long offset) throws IOException;

    /**
     * Lists the objects at any depth below a folder, in name order.
     *
     * @param folder empty, or a name that ends with a slash
     * @param after only names greater than this are listed; empty for all
     */
    List<StoredObject> list(String folder, String after) throws IOException;

    /**
     * Deletes an object if it exists.
     *
     * @return false if the store still protects it, as by a retention policy or a hold
     */
    boolean delete(String name) throws IOException;

    /** What the operator should know of this store, as far as the requests so far have shown it. */
    default List<String> limits() throws IOException {
        return List.of();
    }

    /** Where the objects are, for messages, such as {@code s3://bucket/prefix}. Holds no secret. */
    String location();
}
