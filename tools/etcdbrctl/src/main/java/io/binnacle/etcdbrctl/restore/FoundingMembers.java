package io.binnacle.etcdbrctl.restore;

import io.binnacle.base.Bytes;
import io.binnacle.base.json.BadJson;
import io.binnacle.base.json.Json;
import io.binnacle.base.text.GoQuote;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Flag;
import io.binnacle.command.FlagValues;
import io.binnacle.restore.Database;
import io.binnacle.restore.InitialCluster;
import io.binnacle.toolkit.cli.Options;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * The members of a restored cluster, and which of them one run restores.
 *
 * @param all whether each member gets the directory {@code NAME.etcd} in the settings' directory
 * @param clusterId the id that an earlier member's restore gave the cluster
 */
record FoundingMembers(RestoreSettings settings, boolean all, OptionalLong clusterId) {
    static final Flag ALL = Flag.bool("all-members", "restore every member, each to DATA-DIR/NAME.etcd");
    static final Flag CLUSTER_ID =
            Flag.string("cluster-id", "refuse unless the member joins this cluster, as the first restore printed it");

    /** Only the member that the settings name. */
    static FoundingMembers one(RestoreSettings settings) {
        return new FoundingMembers(settings, false, OptionalLong.empty());
    }

    static FoundingMembers read(FlagValues flags, RestoreSettings settings) throws CommandFailure {
        String id = flags.string(CLUSTER_ID.name());
        if (!flags.given(CLUSTER_ID.name()))
            return new FoundingMembers(settings, flags.bool(ALL.name()), OptionalLong.empty());
        if (!id.matches("[0-9a-f]{1,16}")) throw Options.invalid("--cluster-id must be up to 16 hexadecimal digits");
        return new FoundingMembers(settings, flags.bool(ALL.name()), OptionalLong.of(Long.parseUnsignedLong(id, 16)));
    }

    /** Refuses wrong flags before anything is downloaded, as far as they do not depend on the backup. */
    void check() throws IOException {
        if (!settings.initialCluster().isEmpty()) parse(settings.initialCluster());
    }

    InitialCluster cluster(Database backup) throws IOException {
        if (!settings.initialCluster().isEmpty()) return parse(settings.initialCluster());
        String voters = String.join(",", voters(backup));
        try {
            return parse(voters);
        } catch (IOException e) {
            throw new IOException(
                    voters.isEmpty()
                            ? "the backup names no members: give --initial-cluster"
                            : e.getMessage() + "; the backup has " + voters + ", so give --initial-cluster for others",
                    e);
        }
    }

    /** As {@code name=url}. Learners, and members that never started and so have no name, are added again later. */
    private static List<String> voters(Database backup) throws IOException {
        List<String> voters = new ArrayList<>();
        for (Bytes stored : backup.members()) {
            try {
                Json member = Json.parse(stored);
                String name = member.get("name").text();
                if (name.isEmpty() || member.get("isLearner").isTrue()) continue;
                member.get("peerURLs").texts().forEach(url -> voters.add(name + "=" + url));
            } catch (BadJson e) {
                throw new IOException("the backup holds a malformed member: give --initial-cluster", e);
            }
        }
        voters.sort(null);
        return voters;
    }

    private InitialCluster parse(String members) throws IOException {
        try {
            InitialCluster cluster = InitialCluster.of(members, settings.token());
            if (all) return checkDirectories(cluster);
            String peerUrls = settings.peerUrls();
            if (peerUrls.isEmpty()) {
                peerUrls = cluster.members().stream()
                        .filter(member -> member.name().equals(settings.name()))
                        .map(member -> String.join(",", member.peerUrls()))
                        .findFirst()
                        .orElse(RestoreFlags.USUAL_PEER_URL);
            }
            return InitialCluster.of(members, settings.token(), settings.name(), peerUrls);
        } catch (CommandFailure e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static InitialCluster checkDirectories(InitialCluster cluster) throws IOException {
        for (InitialCluster.Founder member : cluster.members()) {
            if (member.name().contains("/")) {
                throw new IOException(
                        "member " + GoQuote.quote(member.name()) + " cannot name a directory: restore it with --name");
            }
        }
        return cluster;
    }

    /** The id covers the members and the data. */
    void checkSame(long founded) throws IOException {
        if (clusterId.isEmpty() || clusterId.getAsLong() == founded) return;
        throw new IOException("this member would found cluster " + Long.toHexString(founded) + ", not "
                + Long.toHexString(clusterId.getAsLong()) + ", so its old data is untouched. The flags or the store"
                + " differ from the first member's: stop the backups and restore that member again, or restore all"
                + " there with --all-members and copy each NAME.etcd/member to its host");
    }
}
