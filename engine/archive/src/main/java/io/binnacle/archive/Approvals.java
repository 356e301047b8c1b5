package io.binnacle.archive;

import io.binnacle.archive.catalog.Branch;
import io.binnacle.archive.catalog.BranchSettings;
import io.binnacle.archive.catalog.Catalog;
import io.binnacle.archive.catalog.Setting;
import io.binnacle.archive.catalog.Setting.Claim;
import io.binnacle.archive.catalog.Timeline;
import io.binnacle.archive.catalog.TimelineTree;
import io.binnacle.archive.journal.Fact;
import io.binnacle.archive.journal.Tip;
import io.binnacle.base.Check;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Records who may have the store, and who may not. */
public record Approvals(Archive archive) {
    public Approvals {
        archive = archive.at(0);
    }

    /** Accepts the one cluster that has a timeline, or is to begin it. A number may be 0 if the other is enough. */
    public void accept(long timeline, long cluster) throws IOException {
        Catalog catalog = archive.adopt(each -> true);
        TimelineTree tree = catalog.tree();
        List<Branch> named = tree.open(
                each -> (timeline == 0 || each.hasHead(timeline)) && (cluster == 0 || each.clusterId() == cluster));
        long next = tree.lastNumber() + 1;
        if (named.isEmpty() && (timeline == 0 || timeline == next)) {
            acceptRestored(cluster != 0 ? cluster : sole(waiting(catalog)));
            return;
        }
        if (named.size() != 1) {
            String heads =
                    Branch.heads(tree.open().stream()).map(Timeline::describe).collect(Collectors.joining(", "));
            throw new SettingsConflict("in " + archive.location() + ", give --timeline to accept either " + heads
                    + ", or a cluster that is to begin timeline " + next);
        }
        Branch own = named.getFirst();
        // A branch may have taken the number that the person expected a waiting cluster to get.
        if (cluster == 0 && own.number() != 0) sole(Stream.concat(Stream.of(own.clusterId()), waiting(catalog)));
        long chosen = Check.present(own.head()).id();
        archive.configure(trunk -> ruling(own.number() == 0 ? trunk.accepting(chosen) : trunk, chosen, next - 1)
                .with(Setting.CHOSEN_BRANCH, own.number()));
    }

    /** A ruling ends all claims and requests that came before it. */
    static BranchSettings ruling(BranchSettings trunk, long chosen, long settled) {
        return trunk.with(Setting.CHOSEN, chosen)
                .with(Setting.SETTLED, settled)
                .with(Setting.APPROVAL, Claim.NONE)
                .with(Setting.HEIR, Claim.NONE)
                .with(Setting.ASKING, List.of());
    }

    /** Accepts a cluster that has no timeline yet. */
    public void acceptRestored(long cluster) throws IOException {
        Claim approval = new Claim(cluster, archive.adopt().tree().lastNumber() + 1);
        archive.configure(trunk -> trunk.with(Setting.APPROVAL, approval).with(Setting.HEIR, Claim.NONE));
    }

    /** Lets a member that has restored itself from the main timeline of {@code listed}, or its past, follow that. */
    public void succeed(TimelineTree listed, long source, long cluster) throws IOException {
        Timeline main = listed.main().head();
        if (main == null || new Catalog(listed, null).line().stream().noneMatch(one -> one.id() == source)) return;
        archive.adopt(); // settings that came before another program's objects would not spare them from pruning
        archive.configure(trunk -> trunk.with(Setting.HEIR, new Claim(cluster, main.id())));
    }

    public void refuse(long cluster) throws IOException {
        archive.configure(
                trunk -> trunk.listing(Setting.REFUSED, cluster, true).listing(Setting.ASKING, cluster, true));
    }

    private long sole(Stream<Long> clusters) throws SettingsConflict {
        List<Long> all = clusters.distinct().toList();
        if (all.size() == 1) return all.getFirst();
        String ids = all.stream().map(Long::toHexString).collect(Collectors.joining(", "));
        if (!all.isEmpty())
            throw new SettingsConflict("several clusters may be meant; add --cluster with one of " + ids);
        throw new SettingsConflict("no cluster has asked to be backed up in " + archive.location()
                + ": run its backup once, which prints the command that accepts it");
    }

    /** The clusters that ask and are refused, and those that were lately restored and have no timeline yet. */
    private static Stream<Long> waiting(Catalog catalog) {
        TimelineTree tree = catalog.tree();
        Tip tip = tree.trunk().tip();
        List<Fact.Restored> restores = tip == null ? catalog.restores() : tip.restores();
        Stream<Long> restored = restores.stream().map(Fact.Restored::clusterId).filter(id -> !tree.hasBegun(id, 0));
        return Stream.concat(tree.get(Setting.ASKING).stream(), restored);
    }

    /** Lets the next object of each branch be written with any key, or with none. */
    public void acceptOtherKey() throws IOException {
        for (Branch each : archive.adopt(any -> true).tree().branches()) {
            if (each.tip() != null) archive.at(each.number()).configure(settings -> settings.withKey(null));
        }
    }
}
