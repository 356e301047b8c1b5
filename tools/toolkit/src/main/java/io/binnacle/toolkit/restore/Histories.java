package io.binnacle.toolkit.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.BaseHistory;
import io.binnacle.archive.history.ChangeLog;
import io.binnacle.restore.Database;
import java.io.IOException;
import java.nio.file.Path;

/** Opens the logs of an archive, which reads the history inside a base with our database reader. */
public final class Histories {
    private record InDatabase(Database database) implements BaseHistory {
        @Override
        public long compactRevision() throws IOException {
            return database.facts().compactRevision();
        }

        @Override
        public void changes(long first, long last, Visitor visitor) throws IOException {
            database.changes(first, last, visitor::change);
        }

        @Override
        public void close() throws IOException {
            database.close();
        }
    }

    private Histories() {}

    public static ChangeLog log(Archive archive, Timeline timeline, Path scratch) {
        return new ChangeLog(archive.reader(), timeline, file -> new InDatabase(Database.open(file)), scratch);
    }

    /** The timeline that a plan was just made for. */
    public static Timeline timeline(Archive archive, long id) throws IOException {
        return archive.catalog().timelines().stream()
                .filter(each -> each.id() == id)
                .findFirst()
                .orElseThrow(() -> new IOException("timeline " + id + " has just been pruned"));
    }
}
