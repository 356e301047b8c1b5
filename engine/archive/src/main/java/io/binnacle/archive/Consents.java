package io.binnacle.archive;

import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Consent;
import io.binnacle.archive.catalog.Lineage;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records what an operator allows. Each consent to a cluster replaces the one before. */
public record Consents(Archive archive) {

    /**
     * Accepts the cluster of a timeline, or one that is to begin the next. Either number may be 0 if the other leaves
     * no choice.
     *
     * @throws SettingsConflict unless they name exactly one cluster
     */
    public Consent accept(long timeline, long cluster) throws IOException {
        Catalog catalog = archive.adopt(each -> true);
        Lineage lineage = catalog.lineage();
        List<Branch> named = (timeline == 0 ? lineage.open() : lineage.openAt(timeline))
                .stream()
                        .filter(each -> cluster == 0 || each.profile().clusterId() == cluster)
                        .toList();
        long next = lineage.awaited().timeline();
        if (named.size() == 1) return choose(catalog, named.getFirst(), cluster != 0);
        if (named.isEmpty() && (timeline == 0 || timeline == next)) {
            return await(lineage, cluster != 0 ? cluster : soleCandidate(catalog));
        }
        throw new SettingsConflict("in " + archive.location() + ", give --timeline to accept either "
                + lineage.open().stream()
                        .map(each -> Check.present(each.head()).describe())
                        .collect(Collectors.joining(", "))
                + ", or a cluster that is to begin timeline " + next);
    }

    /** Accepts a cluster that has just been restored. */
    public void acceptRestored(long cluster) throws IOException {
        await(archive.adopt().lineage(), cluster);
    }

    private Consent choose(Catalog catalog, Branch branch, boolean byId) throws IOException {
        Timeline head = Check.present(branch.head());
        long cluster = branch.profile().clusterId();
        // Earlier releases took the number after the trunk's for the cluster that is still to come.
        if (!byId && branch.number() != 0 && candidates(catalog).stream().anyMatch(other -> other != cluster)) {
            throw new SettingsConflict("another cluster than that of " + head.describe() + " may be meant; "
                    + choices(Stream.concat(Stream.of(cluster), candidates(catalog).stream())
                            .distinct()
                            .toList()));
        }
        long lastNumber = catalog.lineage().lastNumber();
        archive.at(0).configure(trunk -> trunk.choosing(branch.number(), head.id(), cluster, lastNumber));
        return new Consent(cluster, null);
    }

    private Consent await(Lineage lineage, long cluster) throws IOException {
        Consent consent = new Consent(cluster, lineage.awaited());
        archive.at(0).configure(trunk -> trunk.withConsent(consent));
        return consent;
    }

    private long soleCandidate(Catalog catalog) throws SettingsConflict {
        List<Long> candidates = candidates(catalog);
        if (candidates.size() == 1) return candidates.getFirst();
        throw new SettingsConflict(
                candidates.isEmpty()
                        ? "no cluster has asked to be backed up in " + archive.location()
                                + ": run its backup once, which prints the command that accepts it"
                        : "several clusters may be meant; " + choices(candidates));
    }

    private static String choices(List<Long> clusters) {
        return "add --cluster with one of "
                + clusters.stream().map(Long::toHexString).collect(Collectors.joining(", "));
    }

    /** The clusters that are refused, and those that were lately restored and have no timeline yet. */
    private static List<Long> candidates(Catalog catalog) {
        Lineage lineage = catalog.lineage();
        Tip trunk = lineage.trunk().tip();
        Stream<Long> restored = (trunk == null ? catalog.restores() : trunk.restores())
                .stream()
                        .map(Fact.Restored::clusterId)
                        .filter(id -> lineage.origins().stream()
                                .noneMatch(origin -> origin.clusterId() == id && origin.parent() != 0));
        return Stream.concat(lineage.trunk().profile().refused().stream(), restored)
                .distinct()
                .toList();
    }

    /** Lets the next object of each branch be written with any key, or with none. */
    public void acceptOtherKey() throws IOException {
        for (Branch each : archive.adopt(any -> true).lineage().branches()) {
            if (each.tip() != null) archive.at(each.number()).configure(profile -> profile.withKey(null));
        }
    }
}
