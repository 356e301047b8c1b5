package io.binnacle.member.replication.startup;

import io.binnacle.io.Disk;
import io.binnacle.io.RestoreIds;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.config.MemberSetup;
import io.binnacle.member.state.config.Pod;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;

/** Turns what a start has found into the error that begins a rejoin, if the mode allows one and there are peers. */
public record Losses(MemberSetup setup) {

    /** Whether a member that has lost its data rejoins by itself. */
    public boolean rejoins() {
        return setup.autopilot().allows(Action.REJOIN) && !setup.cluster().forceNewCluster();
    }

    /** Whether a member is listed with this one's name or at one of its addresses. */
    boolean isListedAs(Member member) {
        return member.givenName().equals(setup.attributes().name())
                || !Collections.disjoint(member.peerUrls(), setup.cluster().advertisePeerUrls());
    }

    /** Throws the error that begins a rejoin, unless there can be none. The loss gains the peers in the flags. */
    public void raise(Loss loss) throws StartError {
        if (!rejoins()) return;
        Set<String> urls = new TreeSet<>(loss.peerUrls());
        setup.cluster().initialCluster().values().forEach(urls::addAll);
        setup.cluster().advertisePeerUrls().forEach(urls::remove);
        if (urls.isEmpty() && setup.cluster().pod() == null) return;
        throw new StartError(loss.withPeerUrls(urls));
    }

    /** For a member without data. A pod takes no identity from its flags. */
    void raiseEmptyPod() throws StartError {
        if (setup.cluster().pod() != null)
            raise(new Loss(new DataOwner.None(), setup.storage().dataDir() + " holds no data"));
    }

    /** For a member with data. A pod does not start on it if it was just restored, or is yet to be. */
    void raiseRestore(Disk disk) throws StartError, IOException {
        Pod pod = setup.cluster().pod();
        if (pod == null) return;
        RestoreIds ids = new RestoreIds(disk, setup.storage().dataDir());
        if (!pod.accepts(ids.read()))
            raise(new Loss(new DataOwner.Unknown(), "its data is from before the restore " + pod.restoreId()));
        if (ids.isPending()) raise(new Loss(new DataOwner.Unknown(), "its data has just been restored"));
    }

    /**
     * For a member whose data lists these members, before it dials any. A pod does not start on a copy from elsewhere,
     * which would join the original cluster. Nor does it start under another scheme than the listed one: it could pass
     * for ready by way of the old pods, and so let a rollout replace the last of them.
     */
    void raiseDisplaced(long clusterId, long id, List<Member> members) throws StartError {
        Pod pod = setup.cluster().pod();
        List<Member> others = members.stream().filter(each -> each.id() != id).toList();
        if (pod == null || others.isEmpty()) return;
        List<String> listed =
                urlsOf(members.stream().filter(each -> each.id() == id).toList());
        boolean ofOtherSet = pod.ordinalAt(urlsOf(members)).isEmpty();
        boolean ofOtherPod = pod.ordinalAt(listed).orElse(pod.ordinal()) != pod.ordinal();
        boolean otherScheme = !listed.isEmpty() && listed.stream().noneMatch(pod::sharesScheme);
        String evidence;
        if (ofOtherSet || ofOtherPod) {
            evidence = "its volume is a copy from " + String.join(",", listed.isEmpty() ? urlsOf(others) : listed)
                    + ", so it dials no member. To make the copies a cluster of their own, scale to 0 and restore from"
                    + " one of them (restore.fromMember in the chart)";
        } else if (otherScheme && others.stream().anyMatch(each -> !each.learner())) {
            evidence = "it is set to " + pod.peerUrl() + ", but listed at " + listed.getFirst() + ". "
                    + Remedy.CHANGE_PEER_TLS;
        } else {
            return;
        }
        throw new StartError(
                new Loss(OptionalLong.of(clusterId), new DataOwner.Known(id), List.of(), evidence, true, false));
    }

    /** For a member without data, of which a running cluster knows. */
    void raiseEmpty(long clusterId, List<Member> members) throws StartError {
        if (members.stream().noneMatch(this::isListedAs)) return;
        String evidence = "the cluster lists " + setup.attributes().name() + ", but "
                + setup.storage().dataDir() + " holds no data";
        raise(new Loss(OptionalLong.of(clusterId), new DataOwner.None(), urlsOf(members), evidence));
    }

    /** For a member whose log is unusable. Its database tells who it was, and that it was not alone. */
    void raiseDamaged(String evidence, List<Member> stored) throws StartError {
        if (stored.size() == 1) return;
        List<Member> own = stored.stream().filter(this::isListedAs).toList();
        DataOwner owner = own.size() == 1 ? new DataOwner.Known(own.getFirst().id()) : new DataOwner.Unknown();
        raise(new Loss(OptionalLong.empty(), owner, urlsOf(stored), evidence));
    }

    private static List<String> urlsOf(List<Member> members) {
        return members.stream().flatMap(member -> member.peerUrls().stream()).toList();
    }
}
