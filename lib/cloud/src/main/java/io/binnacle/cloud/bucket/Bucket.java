package io.binnacle.cloud.bucket;

import io.binnacle.base.Bytes;
import io.binnacle.objects.StoredObject;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A provider's bucket, under one set of credentials. Keys include the store's prefix. Thread-safe. */
public interface Bucket {

    /** An object that is sent in parts, one after another. All parts but the last are the same number of MiB. */
    interface Upload {
        /** Sends a part. The bytes are valid only during the call. */
        void add(Bytes part) throws IOException;

        /** Sends the last part, which is not empty, and creates the object. False if the key is taken. */
        boolean complete(Bytes last) throws IOException;

        /**
         * Discards the parts, unless the store hides them and drops them after a week by itself. Must not harm an
         * object whose completion was never confirmed.
         */
        default void abort() throws IOException {}
    }

    /**
     * An object's content.
     *
     * @param bytes from the requested offset on
     * @param version differs if the object was replaced
     */
    record Download(InputStream bytes, @Nullable String version) {}

    /** Creates an object that fits in one part. False if the key is taken. */
    boolean put(String key, Bytes content) throws IOException;

    /** Starts a larger object. */
    Upload begin(String key) throws IOException;

    /** Reads an object, from the value of a {@code Range} header if there is one. Empty if it does not exist. */
    Optional<Download> get(String key, @Nullable String range) throws IOException;

    /** The objects whose keys start with the prefix, in any order. Those up to {@code after} may be left out. */
    List<StoredObject> list(String prefix, @Nullable String after) throws IOException;

    /** Deletes an object if it exists. False if the store protects it. */
    boolean delete(String key) throws IOException;

    /** See {@link io.binnacle.objects.ObjectStore#limits}. */
    default List<String> limits() {
        return List.of();
    }

    /** Whether an operator has marked an object, by its tags or metadata, to be left out of listings. */
    static boolean isExcluded(@Nullable Map<String, String> tags) {
        return tags != null && "true".equals(tags.get("x-etcd-snapshot-exclude"));
    }
}
