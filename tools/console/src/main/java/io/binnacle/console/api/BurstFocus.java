package io.binnacle.console.api;

import io.binnacle.base.Bytes;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.Edit;
import io.binnacle.console.source.Keys;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A burst is a run of changes that is much denser than usual. This narrows a burst of deletions under a top folder to
 * its main part: one request, or else one deeper folder. Otherwise its undo would also bring back what others deleted
 * nearby, on purpose.
 */
final class BurstFocus {
    /** Fewer deletions are no burst. */
    private static final int KEYS_MIN = 4;

    /** Only a bound on the search, far deeper than real folders nest. */
    private static final int DEPTH_MAX = 16;

    private BurstFocus() {}

    /** The main part, and also the whole if that has more. Takes the edits of its revisions. */
    static List<Contract.Burst> of(Contract.Burst burst, List<Edit> edits) {
        List<Edit> all = deletions(burst, edits);
        if (all.size() != burst.count()) return List.of(burst);
        List<Edit> main = largest(all, Edit::revision);
        if (!isMostOf(main, all)) main = all;
        Bytes folder = burst.name();
        for (int depth = 0; depth < DEPTH_MAX; depth++) {
            int length = folder.length();
            List<Edit> part = largest(main, edit -> Keys.child(edit.key(), length));
            Bytes child = Keys.child(part.getFirst().key(), length);
            if (!Keys.isFolder(child, folder) || !isMostOf(part, all) || splitsARequest(part, main)) break;
            folder = child;
            main = part;
        }
        Edit first = main.getFirst();
        Contract.Burst narrow = new Contract.Burst(
                burst.kind(),
                burst.group(),
                folder,
                first.revision(),
                main.getLast().revision(),
                first.time() == null ? burst.time() : first.time(),
                main.size(),
                burst.partial());
        return main.size() == all.size() ? List.of(narrow) : List.of(narrow, burst);
    }

    /** Picks a burst's deletions from the edits of its revisions. */
    static List<Edit> deletions(Contract.Burst burst, List<Edit> edits) {
        return edits.stream()
                .filter(edit -> !edit.after().exists() && edit.key().startsWith(burst.name()))
                .toList();
    }

    private static List<Edit> largest(List<Edit> edits, Function<Edit, Object> group) {
        return Collections.max(
                edits.stream().collect(Collectors.groupingBy(group)).values(), Comparator.comparingInt(List::size));
    }

    /** A part must outweigh the rest two to one, so that a loss that two folders share is still undone whole. */
    private static boolean isMostOf(List<Edit> part, List<Edit> all) {
        return part.size() >= KEYS_MIN && 3 * part.size() >= 2 * all.size();
    }

    private static boolean splitsARequest(List<Edit> part, List<Edit> all) {
        Set<Long> revisions = part.stream().map(Edit::revision).collect(Collectors.toSet());
        return all.stream().filter(edit -> revisions.contains(edit.revision())).count() > part.size();
    }
}
