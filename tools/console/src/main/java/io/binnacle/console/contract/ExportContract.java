package io.binnacle.console.contract;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.binnacle.base.Bytes;
import io.binnacle.console.source.RevisionView.Shown;
import java.util.List;
import java.util.Map;

/** The part of the {@link Contract} that is about exports. */
public interface ExportContract {
    /**
     * What an export has written.
     *
     * @param notes to how many keys each applies
     * @param withheld the first keys that were left out for secrets
     * @param failed how many objects belong into the file, but could not be written
     */
    record Exported(
            Shown shown,
            long count,
            Map<String, Long> notes,
            List<Bytes> withheld,
            long failed,
            List<String> warnings) {}

    /** An export with its file, and all keys of each note. */
    record Download(@JsonUnwrapped Exported exported, String text, Map<String, List<String>> named) {}
}
