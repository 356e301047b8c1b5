package io.binnacle.console.kubernetes;

import io.binnacle.api.kv.KeyValue;
import io.binnacle.base.Bytes;
import io.binnacle.console.contract.ObjectContract;
import io.binnacle.console.source.Change;
import io.binnacle.console.source.ChangeReader;
import io.binnacle.console.source.Source;
import io.binnacle.kubernetes.KubernetesKey;
import io.binnacle.kubernetes.Metadata;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows {@code ownerReferences} upwards.
 *
 * @param written when the owned object was last written: its owners most likely existed then
 * @param at the moment shown, which may be all that is left of an owner after a compaction
 */
record Owners(Source source, long written, long at) {
    /** References may form a cycle. */
    private static final int OWNERS_MAX = 8;

    /** The owners of an object and their owners, the nearest first. */
    List<ObjectContract.Owner> of(Metadata owned) throws IOException {
        List<Metadata.Owner> owners = new ArrayList<>(owned.owners());
        List<ObjectContract.Owner> chain = new ArrayList<>();
        for (int i = 0; i < Math.min(owners.size(), OWNERS_MAX); i++) {
            Metadata.Owner owner = owners.get(i);
            KeyValue found = find(owner, owned.namespace());
            chain.add(new ObjectContract.Owner(
                    owner.kind(),
                    owner.name(),
                    found == null ? null : found.key().compact()));
            if (found == null) continue;
            metadata(found).owners().stream()
                    .limit(OWNERS_MAX)
                    .filter(above -> !owners.contains(above))
                    .forEach(owners::add);
        }
        return chain;
    }

    private @Nullable KeyValue find(Metadata.Owner owner, String namespace) throws IOException {
        for (long revision : written == at ? List.of(at) : List.of(written, at)) {
            for (KubernetesKey guess :
                    KubernetesKey.guesses(owner, namespace, source.decoder().prefixes())) {
                Bytes key = guess.bytes();
                for (Change change : new ChangeReader(source).history(key, revision, 2)) {
                    if (!change.deleted() && metadata(change.pair()).uid().equals(owner.uid())) return change.pair();
                }
            }
        }
        return null;
    }

    private Metadata metadata(KeyValue pair) {
        return Metadata.of(source.decoder().decode(pair).tree());
    }
}
