package io.binnacle.console.source;

import io.binnacle.base.Bytes;
import io.binnacle.kubernetes.KubernetesPrefixes;
import io.binnacle.kubernetes.PrefixSurvey;
import java.io.IOException;
import java.util.List;

/** Teaches a source where Kubernetes keeps its objects. One that follows its store learns the present by itself. */
public record PrefixSearch(Source source) {
    /** A command on a namespace cannot know what its keys begin with, so it gets to see all that the user may read. */
    public void widen() {
        if (source.store() instanceof ClusterStore cluster)
            cluster.widen(List.of(Bytes.EMPTY, survey().prefixes().bytes().getFirst()));
    }

    /** Learns from the present. */
    public void learn() throws IOException {
        with(source.at(""));
    }

    /** The key of a Namespace object. If the store has none at all, the newest snapshot tells. */
    public Bytes namespaceKey(String name) throws IOException {
        if (!survey().hasChosen()) {
            learn();
            List<SnapshotCatalog.Saved> saved =
                    source.checkedSnapshots().known().saved();
            if (!saved.isEmpty()) with(source.at(saved.getLast().last()));
        }
        return survey().prefixes().key("namespaces", "", name);
    }

    /** The prefixes, with those that only the past has. */
    public KubernetesPrefixes with(RevisionView past) throws IOException {
        past.store().survey(survey(), past.revision());
        return survey().prefixes();
    }

    private PrefixSurvey survey() {
        return source.decoder().survey();
    }
}
