package io.binnacle.archive;

import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Lineage;
import io.binnacle.archive.catalog.Ownership;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import java.io.IOException;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records who may have the store, and who may not. */
public record Consents(Archive archive) {

    /**
     * Accepts the cluster of a timeline, or one that is to begin the next. Either number may be 0 if the other leaves
     * no choice.
     *
     * @return the cluster and its next timeline; {@link Ownership.Claim#NONE} if it has one already
     * @throws SettingsConflict unless they name exactly one cluster
     */
    public Ownership.Claim accept(long timeline, long cluster) throws IOException {
        Catalog catalog = archive.adopt(each -> true);
        Lineage lineage = catalog.lineage();
        List<Branch> named = lineage.open().stream()
                .filter(each -> timeline == 0 || each.hasHead(timeline))
                .filter(each -> cluster == 0 || each.profile().clusterId() == cluster)
                .toList();
        long next = lineage.lastNumber() + 1;
        if (named.isEmpty() && (timeline == 0 || timeline == next)) {
            return await(lineage, cluster != 0 ? cluster : sole(waiting(catalog)));
        }
        if (named.size() != 1) {
            throw new SettingsConflict("in " + archive.location() + ", give --timeline to accept either "
                    + lineage.open().stream()
                            .map(each -> Check.present(each.head()).describe())
                            .collect(Collectors.joining(", "))
                    + ", or a cluster that is to begin timeline " + next);
        }
        Branch branch = named.getFirst();
        // A branch may have taken the number that the person expected a waiting cluster to get.
        if (cluster == 0 && branch.number() != 0)
            sole(Stream.concat(Stream.of(branch.profile().clusterId()), waiting(catalog)));
        Ownership.Ruling ruling =
                new Ownership.Ruling(Check.present(branch.head()).id(), branch.number(), next - 1);
        archive.at(0)
                .configure(trunk -> (branch.number() == 0 ? trunk.accepting(ruling.timeline()) : trunk)
                        .with(trunk.ownership().choosing(ruling)));
        return Ownership.Claim.NONE;
    }

    /** Accepts a cluster that has just been restored. */
    public void acceptRestored(long cluster) throws IOException {
        await(archive.adopt().lineage(), cluster);
    }

    /**
     * Lets the cluster of a member that has restored itself follow the main timeline, provided that it comes from there
     * or from that one's past. This is no ruling.
     *
     * @param listed the store when the restore began
     */
    public void succeed(Lineage listed, long source, long cluster) throws IOException {
        Timeline main = listed.main().head();
        if (main == null || new Catalog(listed, null).line().stream().noneMatch(one -> one.id() == source)) return;
        archive.adopt(); // settings that came before another program's objects would not spare them from pruning
        change(old -> old.withHeir(new Ownership.Claim(cluster, main.id())));
    }

    public void refuse(long cluster) throws IOException {
        change(old -> old.refusing(cluster));
    }

    private Ownership.Claim await(Lineage lineage, long cluster) throws IOException {
        Ownership.Claim consent = new Ownership.Claim(cluster, lineage.lastNumber() + 1);
        change(old -> old.awaiting(consent));
        return consent;
    }

    private void change(UnaryOperator<Ownership> change) throws IOException {
        archive.at(0).configure(trunk -> trunk.with(change.apply(trunk.ownership())));
    }

    private long sole(Stream<Long> clusters) throws SettingsConflict {
        List<Long> all = clusters.distinct().toList();
        if (all.size() == 1) return all.getFirst();
        throw new SettingsConflict(
                all.isEmpty()
                        ? "no cluster has asked to be backed up in " + archive.location()
                                + ": run its backup once, which prints the command that accepts it"
                        : "several clusters may be meant; add --cluster with one of "
                                + all.stream().map(Long::toHexString).collect(Collectors.joining(", ")));
    }

    /** The clusters that ask and are refused, and those that were lately restored and have no timeline yet. */
    private static Stream<Long> waiting(Catalog catalog) {
        Lineage lineage = catalog.lineage();
        Tip trunk = lineage.trunk().tip();
        Stream<Long> restored =
                (trunk == null ? catalog.restores() : trunk.restores()).stream().map(Fact.Restored::clusterId);
        return Stream.concat(lineage.ownership().asking().stream(), restored.filter(id -> !lineage.hasBegun(id, 0)));
    }

    /** Lets the next object of each branch be written with any key, or with none. */
    public void acceptOtherKey() throws IOException {
        for (Branch each : archive.adopt(any -> true).lineage().branches()) {
            if (each.tip() != null) archive.at(each.number()).configure(profile -> profile.withKey(null));
        }
    }
}
