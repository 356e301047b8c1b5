package io.binnacle.console.contract;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.binnacle.base.Bytes;
import io.binnacle.console.contract.Contract.Counts;
import io.binnacle.console.contract.Contract.TypeScript;
import io.binnacle.console.source.RevisionView.Shown;
import io.binnacle.toolkit.restore.Difference;
import io.binnacle.toolkit.restore.Omission;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The part of the {@link Contract} about plans, which write many keys. */
public interface PlanContract {
    /**
     * What putting back the shown moment would write, with the first of the keys: deletions, overwrites, the rest.
     *
     * @param byKind counts the objects of each kind; empty without any
     * @param newerKept the keys that did not exist then, and stay
     * @param shortfall the keys that were named and do not come back, though nobody asked for that
     * @param losses what stays lost after the plan, such as a volume
     * @param wholeDeletion the revisions of the requests of which the plan undoes only a part
     * @param id null if there is nothing to write; only the newest plans are kept, for ten minutes
     * @param danger if set, applying the plan needs {@code force}
     */
    record UndoPlan(
            String sentence,
            String byKind,
            Shown shown,
            long liveRevision,
            @JsonUnwrapped Counts counts,
            long unchanged,
            long newerKept,
            long shortfall,
            List<String> losses,
            @Nullable String wholeDeletion,
            List<PlannedKey> keys,
            Choices choices,
            @Nullable String id,
            List<String> warnings,
            @Nullable String danger,
            @Nullable String command) {}

    /** How many differing keys exist, were made anew, have a lease now, had one only then, and are of each kind. */
    record Choices(
            long existing,
            long recreated,
            long held,
            long leased,
            Map<String, Long> kinds,
            boolean overwrites,
            boolean racesControllers,
            long omitted,
            List<PlannedKey> omittedKeys) {}

    /** A key of a plan, a revision at which it had the value to write, and why it is left out, if it is. */
    record PlannedKey(
            Bytes key,
            @TypeScript("keyof Counts") Difference.Kind change,
            long at,
            @Nullable Omission omission) {}

    /** What an undo wrote, and the first keys that it skipped. */
    record UndoResult(long written, long skipped, List<Skip> skips) {}

    /** A key that an undo left alone, mostly because it changed after the plan was made. */
    record Skip(Bytes key, String reason) {}
}
