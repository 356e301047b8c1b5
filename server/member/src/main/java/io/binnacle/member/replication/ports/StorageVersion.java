package io.binnacle.member.replication.ports;

import io.binnacle.backend.Backend;
import io.binnacle.backend.BackendView;
import io.binnacle.backend.Bucket;
import io.binnacle.base.Bytes;
import io.binnacle.member.state.commands.SemVer;
import org.jspecify.annotations.Nullable;

/** The storage format version recorded in the database. */
public final class StorageVersion {

    private static final Bytes KEY = Bytes.utf8("storageVersion");

    private StorageVersion() {}

    /** Reads the version, or null if none is recorded. Call on the apply agent or before it runs. */
    public static @Nullable SemVer of(Backend backend) {
        BackendView view = backend.view();
        try {
            return of(view);
        } finally {
            view.release();
        }
    }

    /** Reads the version from a view the caller holds. */
    static @Nullable SemVer of(BackendView view) {
        Bytes text = view.get(Bucket.META, KEY);
        return text == null ? null : SemVer.parse(text.toUtf8());
    }

    /** Sets the version. Apply agent only, between entries. */
    public static void set(Backend backend, SemVer version) {
        backend.put(Bucket.META, KEY, Bytes.utf8(version.minorOnly().toString()));
        backend.maintained();
    }
}
