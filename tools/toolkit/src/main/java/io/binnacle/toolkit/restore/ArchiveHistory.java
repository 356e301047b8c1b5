package io.binnacle.toolkit.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.BaseHistory;
import io.binnacle.archive.history.ChangeLog;
import io.binnacle.base.Bytes;
import io.binnacle.restore.Database;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** Read-only access to the history in an archive: its change log, and its state at a revision. */
public final class ArchiveHistory {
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

    private ArchiveHistory() {}

    /**
     * Replays a plan into a directory of its own. Other objects may stand in for damaged ones. The listener may end
     * the replay with an unchecked exception.
     */
    public static Replayed replay(
            Archive archive, Plan plan, Path directory, Consumer<RestoreProgress> listener, Consumer<String> warnings)
            throws IOException {
        RestoreProgress progress = new RestoreProgress(listener);
        RestorePoint moment = new RestorePoint(new Target.Revision(plan.revision()), plan.timeline(), Bytes.EMPTY);
        return new PlanReplayer(archive, directory, PlanReplayer.Mode.LOOK, progress, warnings).reach(moment, plan);
    }

    /** The changes of a timeline. The scratch directory must exist. */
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
