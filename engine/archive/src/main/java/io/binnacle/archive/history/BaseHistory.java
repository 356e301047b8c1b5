package io.binnacle.archive.history;

import io.binnacle.api.kv.KeyValue;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;

/** The revisions inside a base. An archive does not know a database's layout, so its user supplies this. */
public interface BaseHistory extends Closeable {

    /** Opens the database of a base. */
    @FunctionalInterface
    interface Opener {
        /** The result is the caller's to close. */
        BaseHistory open(Path database) throws IOException;
    }

    /** Receives changes. */
    @FunctionalInterface
    interface Visitor {
        /** Takes a change. A delete has only a key and a modification revision. */
        void change(boolean delete, KeyValue pair) throws IOException;
    }

    /** All changes after this revision are there. Negative if nothing was ever compacted. */
    long compactRevision() throws IOException;

    /** Visits the changes of these revisions in order. */
    void changes(long first, long last, Visitor visitor) throws IOException;
}
