package io.binnacle.etcdbrctl.restore;

import io.binnacle.archive.Archive;
import io.binnacle.archive.catalog.Plan;
import io.binnacle.archive.history.Burst;
import io.binnacle.archive.history.DeletionSearch;
import io.binnacle.archive.history.Entry;
import io.binnacle.archive.history.Scope;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.restore.Histories;
import io.binnacle.toolkit.restore.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Finds the one deletion that {@code --before-deletion} means, or says how to choose. */
final class Deletions {
    private static final int NAMED_MAX = 5;

    private Deletions() {}

    /** Searches back from a plan's end. */
    static Burst find(Archive archive, Plan end, Scope scope, Path scratch, Log log) throws IOException {
        DeletionSearch.Finding finding = DeletionSearch.find(
                Histories.log(archive, Histories.timeline(archive, end.timeline()), scratch),
                scope,
                end.revision(),
                end.time(),
                since -> log.info("looking for the deletion before " + Wording.time(since) + " too"));
        List<Burst> candidates = finding.candidates();
        Entry.Gap gap = finding.gap();
        if (candidates.isEmpty()) {
            throw new IOException("timeline " + end.timeline() + " has no deletion of these keys up to revision "
                    + end.revision() + " of " + Wording.time(end.time())
                    + (gap == null ? "" : " (" + Wording.sentence(gap) + ")")
                    + ": if it came later, use --latest instead of --before-deletion; otherwise check the name"
                    + (scope.shape() == Scope.Shape.NAMESPACE ? ", --kubernetes-prefix" : "") + " and --timeline");
        }
        if (candidates.size() > 1) {
            throw new IOException("several deletions may be meant, so choose one instead of --before-deletion: "
                    + offers(candidates) + "; log --deletions lists all");
        }
        Burst deletion = candidates.getFirst();
        if (!finding.lesser().isEmpty()) log.warn("there are other deletions: " + offers(finding.lesser()));
        if (gap != null && gap.last() >= deletion.revisionBefore()) log.warn(Wording.sentence(gap));
        if (!deletion.first().dated()
                && scope.shape() != Scope.Shape.KEY
                && deletion.group().type() != Burst.Type.WHOLE_NAMESPACE) {
            log.warn("these changes have no times, so only their order tells where the deletion began");
        }
        return deletion;
    }

    private static String offers(List<Burst> deletions) {
        int older = Math.max(0, deletions.size() - NAMED_MAX);
        return deletions.stream()
                        .skip(older)
                        .map(one -> "--to-revision " + one.revisionBefore() + " for " + Wording.sentence(one))
                        .collect(Collectors.joining("; "))
                + (older == 0 ? "" : "; and " + older + " older ones");
    }
}
