package io.binnacle.toolkit.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.catalog.Target;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.history.ChangeLog;
import io.binnacle.base.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;

/** An archive's past for a program that only looks at it, and writes nothing into the store. */
public final class Past {
    /** Learns how many bytes of the current step are done. It may end the replay with an unchecked exception. */
    @FunctionalInterface
    public interface Listener {
        /** Called on the replaying thread. */
        void progress(long doneBytes, long totalBytes);
    }

    private Past() {}

    /** Replays a plan into a directory of its own. Other objects may stand in for damaged ones. */
    public static Replayed replay(
            Archive archive, Plan plan, Path directory, Listener listener, Consumer<String> warnings)
            throws IOException {
        RestoreProgress progress = new RestoreProgress(now -> listener.progress(now.doneBytes(), now.totalBytes()));
        Moment moment = new Moment(new Target.Revision(plan.revision()), plan.timeline(), Bytes.EMPTY);
        return new Replayer(archive, directory, Replayer.Mode.LOOK, progress, warnings).reach(moment, plan);
    }

    /** The changes of a timeline. The scratch directory must exist. */
    public static ChangeLog log(Archive archive, Timeline timeline, Path scratch) {
        return Histories.log(archive, timeline, scratch);
    }
}
