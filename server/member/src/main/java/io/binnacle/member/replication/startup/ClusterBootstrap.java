package io.binnacle.member.replication.startup;

import io.binnacle.base.MemberIds;
import io.binnacle.base.text.GoQuote;
import io.binnacle.member.replication.transport.RemoteCluster;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.SemVer;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.raft.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Determines the identity and cluster of a member that has no log: it either bootstraps a new cluster with others or
 * joins an existing one. Writes nothing.
 */
final class ClusterBootstrap {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterBootstrap.class);
    private static final long FOUNDER_ASKS_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long JOINER_ASKS_NANOS = TimeUnit.SECONDS.toNanos(10);
    private static final SemVer OLDEST_CLUSTER = new SemVer(3, 0, 0);

    private final MemberSetup setup;
    private final RemoteCluster remote;
    private final Losses losses;
    private final boolean hasFiles;

    /** Takes whether an earlier start has left files in the data directory. */
    ClusterBootstrap(MemberSetup setup, RemoteCluster remote, boolean hasFiles) {
        this.setup = setup;
        this.remote = remote;
        this.losses = new Losses(setup);
        this.hasFiles = hasFiles;
    }

    /**
     * Makes the decision, querying other members if needed.
     *
     * @throws StartError if the configuration or the other members' responses prevent startup
     */
    NewIdentity decide() throws StartError {
        if (setup.attributes().standby() && !setup.cluster().joinsExisting()) {
            throw new StartError("a standby cannot found a cluster. Start it with the settings that"
                    + " 'binnacle member add-standby' prints");
        }
        return setup.cluster().joinsExisting() ? join() : found();
    }

    private NewIdentity found() throws StartError {
        NewIdentity decision = founders();
        RemoteCluster.Found found = remote.members(otherUrls(), FOUNDER_ASKS_NANOS);
        if (found == null) return decision;
        Member self = found.members().stream()
                .filter(member -> member.id() == decision.memberId())
                .findAny()
                .orElse(null);
        boolean sameCluster = found.clusterId() == decision.clusterId();
        // A new token is the operator's word that this is a new cluster, whoever else runs at those addresses.
        boolean sameToken = sameCluster || ClusterToken.founded(setup.cluster(), found.clusterId(), found.members());
        if ((self == null || self.hasRun()) && sameToken) losses.raiseEmpty(found.clusterId(), found.members());
        if (self != null) checkNeverRan(self);
        if (sameCluster) return decision;
        if (losses.rejoins() && sameToken) {
            throw new StartError("cluster " + Member.hex(found.clusterId())
                    + " already runs at the addresses in --initial-cluster, with"
                    + " the same token. To join it, run 'etcdctl member add' and use --initial-cluster-state=existing."
                    + " To found another, use a new --initial-cluster-token");
        }
        if (found.members().stream().anyMatch(losses::isListedAs)) {
            LOG.atWarn()
                    .addKeyValue("remote-cluster-id", Member.hex(found.clusterId()))
                    .addKeyValue(
                            "remedy",
                            "if it is meant to be part of that cluster, stop it and run '" + Remedy.setAside(setup)
                                    + "'. Then correct --initial-cluster-token, or use"
                                    + " --initial-cluster-state=existing")
                    .log("founding a new cluster, although a running one lists this member");
        }
        return decision;
    }

    /** An id that has run may have voted and acknowledged entries, of which an empty directory knows nothing. */
    private void checkNeverRan(Member self) throws StartError {
        if (!self.hasRun()) return;
        throw new StartError("member " + Member.hex(self.id()) + " has already been bootstrapped, but "
                + setup.storage().dataDir() + " holds no data. If that is the wrong directory or is not mounted,"
                + " correct it. Otherwise the member has lost its data and must not use its id again. "
                + Remedy.replace(new DataOwner.Known(self.id()), setup, hasFiles));
    }

    /**
     * Derives a new member and a new cluster from the configuration alone.
     *
     * @throws StartError if the configuration is inconsistent
     */
    NewIdentity founders() throws StartError {
        List<String> own = ownUrls();
        checkAdvertised(own);
        checkDistinct();
        TreeMap<Long, Member> founders = new TreeMap<>(Long::compareUnsigned);
        long memberId = NodeId.NONE;
        for (Map.Entry<String, List<String>> named :
                setup.cluster().initialCluster().entrySet()) {
            long id = MemberIds.member(named.getValue(), setup.cluster().initialClusterToken());
            Member founder = new Member(id, named.getValue(), false, named.getKey(), List.of());
            if (id == NodeId.NONE) throw new StartError("cannot use " + Member.hex(id) + " as member id");
            if (founders.put(id, founder) != null) {
                throw new StartError("member exists with identical ID " + Member.hex(id));
            }
            if (named.getKey().equals(setup.attributes().name())) memberId = id;
        }
        return new NewIdentity(
                memberId, MemberIds.cluster(List.copyOf(founders.keySet())), List.copyOf(founders.values()), List.of());
    }

    private List<String> ownUrls() throws StartError {
        List<String> own =
                setup.cluster().initialCluster().get(setup.attributes().name());
        if (own != null) return own;
        throw nameIsMissing();
    }

    private StartError nameIsMissing() {
        return new StartError(
                "couldn't find local name \"" + setup.attributes().name() + "\" in the initial cluster configuration");
    }

    private void checkDistinct() throws StartError {
        Set<String> seen = new HashSet<>();
        Map<String, List<String>> all = setup.cluster().initialCluster();
        for (List<String> urls : all.values()) {
            for (String url : urls) {
                if (!seen.add(url))
                    throw new StartError("initial cluster " + MemberSetup.Cluster.text(all) + " has duplicate url");
            }
        }
    }

    private void checkAdvertised(List<String> ownUrls) throws StartError {
        List<String> advertised =
                setup.cluster().advertisePeerUrls().stream().sorted().toList();
        if (advertised.equals(ownUrls)) return;
        boolean asMany = advertised.size() == ownUrls.size();
        List<String> here = asMany ? remote.resolved(advertised) : advertised;
        List<String> there = asMany ? remote.resolved(ownUrls) : ownUrls;
        if (here.equals(there)) return;
        List<String> unadvertised =
                ownUrls.stream().filter(url -> !advertised.contains(url)).toList();
        if (unadvertised.isEmpty()) {
            throw new StartError("--initial-advertise-peer-urls has "
                    + String.join(
                            ",",
                            advertised.stream()
                                    .filter(url -> !ownUrls.contains(url))
                                    .toList())
                    + " but missing from --initial-cluster=" + entries(advertised));
        }
        String how = "len(" + GoQuote.list(advertised) + ") != len(" + GoQuote.list(ownUrls) + ")";
        if (asMany) {
            int at = 0;
            while (here.get(at).equals(there.get(at))) at++;
            how = "resolved urls: \"" + here.get(at) + "\" != \"" + there.get(at) + "\"";
        }
        throw new StartError("--initial-cluster has " + entries(unadvertised)
                + " but missing from --initial-advertise-peer-urls=" + String.join(",", advertised) + " (" + how + ")");
    }

    private String entries(List<String> urls) {
        return setup.attributes().name() + "="
                + String.join("," + setup.attributes().name() + "=", urls);
    }

    /** The peer URLs of all other members, sorted. */
    private List<String> otherUrls() {
        TreeSet<String> urls = new TreeSet<>();
        setup.cluster().initialCluster().forEach((name, theirs) -> {
            if (!name.equals(setup.attributes().name())) urls.addAll(theirs);
        });
        return List.copyOf(urls);
    }

    /** Adopts the existing cluster's member ids, provided its members match the configuration. */
    private NewIdentity join() throws StartError {
        ownUrls();
        checkDistinct();
        StartError mismatch = null;
        List<RemoteCluster.Found> views = new ArrayList<>();
        for (String url : otherUrls()) {
            RemoteCluster.Found found = remote.members(List.of(url), JOINER_ASKS_NANOS);
            if (found == null) continue;
            Map<String, Member> byName;
            try {
                byName = match(found);
            } catch (StartError differs) { // that member may not have applied the addition yet
                if (mismatch == null) mismatch = differs;
                views.add(found);
                continue;
            }
            return join(found, byName);
        }
        for (RemoteCluster.Found view : views) losses.raiseEmpty(view.clusterId(), view.members());
        if (mismatch != null) throw new StartError(mismatch.getMessage() + remedyIfWiped(views.getFirst()));
        throw new StartError(
                "cannot fetch cluster info from peer urls: could not retrieve cluster information from the given URLs");
    }

    /** The flags of a member that joined long ago name the cluster of that day, so a wipe first shows as a mismatch. */
    private String remedyIfWiped(RemoteCluster.Found found) {
        return found.members().stream()
                .filter(each -> each.hasRun() && losses.isListedAs(each))
                .findFirst()
                .map(self -> ". Member " + Member.hex(self.id())
                        + " has already run with this name or address. If that is this member, it has lost its data. "
                        + Remedy.replace(new DataOwner.Known(self.id()), setup, hasFiles))
                .orElse("");
    }

    private NewIdentity join(RemoteCluster.Found found, Map<String, Member> byName) throws StartError {
        checkVersions(found.members(), byName.get(setup.attributes().name()));
        long learners = found.members().stream().filter(Member::learner).count();
        if (learners > setup.cluster().learnersMax()) {
            throw new StartError("membership: too many learner members in cluster");
        }
        Member self = byName.get(setup.attributes().name());
        if (self == null) throw nameIsMissing();
        if (self.hasRun()) losses.raiseEmpty(found.clusterId(), found.members());
        checkNeverRan(self);
        if (setup.attributes().standby() && !self.learner()) {
            throw new StartError("member " + Member.hex(self.id()) + " was added as a voter. Start it without --role,"
                    + " or remove it and run 'binnacle member add-standby'");
        }
        return new NewIdentity(self.id(), found.clusterId(), List.of(), found.members());
    }

    private Map<String, Member> match(RemoteCluster.Found found) throws StartError {
        if (found.members().size() != setup.cluster().initialCluster().size()) {
            throw new StartError("error validating peerURLs " + text(found) + ": member count is unequal");
        }
        Map<String, Member> byName = new TreeMap<>();
        List<Member> others = new ArrayList<>();
        for (Member member : found.members()) {
            String name = nameOf(member);
            if (name == null) {
                others.add(member);
            } else {
                byName.put(name, member);
            }
        }
        if (others.isEmpty()) return byName; // DNS can be slow, so resolve only URLs that differ textually
        Map<List<String>, String> names = new HashMap<>();
        setup.cluster().initialCluster().forEach((name, urls) -> {
            if (!byName.containsKey(name)) names.put(remote.resolved(urls), name);
        });
        for (Member member : others) {
            String name = names.get(remote.resolved(member.peerUrls()));
            if (name == null) {
                throw new StartError("error validating peerURLs " + text(found)
                        + ": PeerURLs: no match found for existing member (" + Member.hex(member.id()) + ", "
                        + list(member.peerUrls()) + "), last resolver error (<nil>)");
            }
            byName.put(name, member);
        }
        return byName;
    }

    private @Nullable String nameOf(Member member) {
        Set<String> urls = Set.copyOf(member.peerUrls());
        for (Map.Entry<String, List<String>> named :
                setup.cluster().initialCluster().entrySet()) {
            if (Set.copyOf(named.getValue()).equals(urls)) return named.getKey();
        }
        return null;
    }

    private static String text(RemoteCluster.Found found) {
        List<String> members = new ArrayList<>();
        for (Member member : found.members().stream()
                .sorted(Comparator.comparing(Member::id, Long::compareUnsigned))
                .toList()) {
            members.add("&{ID:" + Member.hex(member.id()) + " RaftAttributes:{PeerURLs:" + list(member.peerUrls())
                    + " IsLearner:" + member.learner() + "} Attributes:{Name:" + member.name() + " ClientURLs:"
                    + list(member.clientUrls()) + "}}");
        }
        return "{ClusterID:" + Member.hex(found.clusterId()) + " Members:[" + String.join(" ", members)
                + "] RemovedMemberIDs:[]}";
    }

    private static String list(List<String> urls) {
        return "[" + String.join(" ", urls) + "]";
    }

    /** Checks that this release supports every cluster version the other members report. */
    private void checkVersions(List<Member> members, @Nullable Member self) throws StartError {
        SemVer own = SemVer.SERVER.minorOnly();
        boolean downgrading = downgrading(members, self);
        int known = 0;
        for (Member member : members) {
            if (self != null && member.id() == self.id()) continue;
            RemoteCluster.Versions versions = remote.versions(member.peerUrls());
            SemVer cluster = versions == null ? null : SemVer.parse(versions.cluster());
            if (cluster == null) continue;
            boolean tooNew = own.isBelow(cluster.minorOnly());
            boolean oneAbove = downgrading && cluster.oneMinorBelow().isSameMinor(own);
            if (cluster.isBelow(OLDEST_CLUSTER) || (tooNew && !oneAbove)) throw incompatible();
            known++;
        }
        if (known == 0) throw incompatible();
    }

    private static StartError incompatible() {
        return new StartError("incompatible with current running cluster");
    }

    private boolean downgrading(List<Member> members, @Nullable Member self) {
        for (Member member : members) {
            if (self != null && member.id() == self.id()) continue;
            Boolean enabled = remote.downgradeEnabled(member.peerUrls());
            if (enabled != null) return enabled;
        }
        return false;
    }
}
