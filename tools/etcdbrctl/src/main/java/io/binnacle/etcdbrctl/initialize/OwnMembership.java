package io.binnacle.etcdbrctl.initialize;

import io.binnacle.api.etcdserverpb.Member;
import io.binnacle.api.etcdserverpb.MemberAddRequest;
import io.binnacle.api.etcdserverpb.MemberListResponse;
import io.binnacle.api.etcdserverpb.MemberPromoteRequest;
import io.binnacle.api.etcdserverpb.MemberRemoveRequest;
import io.binnacle.api.etcdserverpb.MemberUpdateRequest;
import io.binnacle.base.Code;
import io.binnacle.base.StandbyNames;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.client.etcd.RpcFailure;
import io.binnacle.etcdbrctl.report.BackupMetrics;
import io.binnacle.etcdbrctl.report.Metric;
import io.binnacle.etcdbrctl.report.Monitor;
import io.binnacle.toolkit.cli.Log;
import io.binnacle.toolkit.cluster.ClusterConnection;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** This member's place in its cluster. Thread-safe. */
public final class OwnMembership {
    /** A login and a call together must stay below the ten seconds that etcd-wrapper waits for its configuration. */
    private static final long CONFIG_NANOS_MAX = TimeUnit.SECONDS.toNanos(4);

    private static final int ADDITIONS_MAX = 30;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final ClusterConnection cluster;
    private final BackupMetrics metrics;
    private final Log log;
    private volatile boolean joining;

    /** Makes no call. */
    public OwnMembership(ClusterConnection cluster, Monitor monitor) {
        this.cluster = cluster;
        this.metrics = monitor.metrics();
        this.log = monitor.log();
    }

    /** Without a service in front of the members, their own URLs reach the cluster while this member is down. */
    private List<String> urls(EtcdConfig config) {
        if (!cluster.serviceEndpoints().equals(cluster.endpoints())) return cluster.serviceEndpoints();
        return Stream.concat(cluster.endpoints().stream(), config.otherClientUrls().stream())
                .toList();
    }

    /** The members, or nothing if no quorum responds in time. Any other refusal is an exception. */
    private Optional<MemberListResponse> members(EtcdConfig config, long nanos)
            throws IOException, InterruptedException {
        try {
            return Optional.of(cluster.at(urls(config), nanos).members());
        } catch (IOException e) {
            if (!(e.getCause() instanceof RpcFailure failure)
                    || (failure.code() != Code.UNAVAILABLE && failure.code() != Code.DEADLINE_EXCEEDED)) {
                throw e;
            }
            log.warn("Could not list members: " + Log.describe(e));
            return Optional.empty();
        }
    }

    private Optional<List<Member>> membersSoon(EtcdConfig config) throws IOException, InterruptedException {
        if (config.size() == 1) return Optional.empty();
        return members(config, Math.min(cluster.callNanos(), CONFIG_NANOS_MAX)).map(MemberListResponse::getMembersList);
    }

    /** The cluster's id, or 0 if no quorum responds. */
    long runningCluster(EtcdConfig config) throws IOException, InterruptedException {
        return members(config, cluster.callNanos())
                .map(list -> list.getHeader().getClusterId())
                .orElse(0L);
    }

    /** Whether the cluster is known to go on without this member. Does not hold up the restart of a whole cluster. */
    boolean wasRemoved(EtcdConfig config) throws InterruptedException {
        try {
            Optional<List<Member>> members = membersSoon(config);
            return members.isPresent() && self(members.get(), config).isEmpty();
        } catch (IOException e) {
            log.warn("cannot tell whether the cluster still has this member: " + Log.describe(e));
            return false;
        }
    }

    /** By name, or else by peer URL: a member may have been renamed, and a new one has no name until it starts. */
    private static Optional<Member> self(List<Member> members, EtcdConfig config) throws IOException {
        List<String> urls = config.peerUrls();
        return members.stream()
                .filter(member ->
                        !member.getName().isEmpty() && member.getName().equals(config.name()))
                .findFirst()
                .or(() ->
                        members.stream().filter(member -> hasAny(member, urls)).findFirst());
    }

    private static boolean hasAny(Member member, List<String> urls) {
        return !Collections.disjoint(member.getPeerURLsList(), urls);
    }

    /**
     * Makes the cluster expect this member without data. One that has run before has forgotten its votes, so it is
     * replaced by a learner. etcd refuses changes for some seconds after a member connects, and while it has another
     * learner, so each attempt starts from what the cluster says then.
     */
    void joinEmpty(EtcdConfig config) throws IOException, InterruptedException {
        ClusterConnection running = cluster.at(urls(config));
        for (int attempt = 1; ; attempt++) {
            Optional<Member> self = self(running.members().getMembersList(), config);
            try {
                if (self.isPresent()
                        && self.get().getClientURLsCount() == 0
                        && !StandbyNames.isMarked(self.get().getName())) {
                    joining = self.get().getName().isEmpty();
                    return;
                }
                if (self.isPresent()) remove(running, self.get());
                addLearner(running, config);
                return;
            } catch (IOException e) {
                if (attempt == ADDITIONS_MAX) throw e;
                log.warn("cannot join the cluster yet: " + Log.describe(e));
                Thread.sleep(PAUSE);
            }
        }
    }

    private void remove(ClusterConnection running, Member self) throws IOException, InterruptedException {
        MemberRemoveRequest request =
                MemberRemoveRequest.newBuilder().setID(self.getID()).build();
        metrics.timed(Metric.MEMBER_REMOVE_DURATION_SECONDS, () -> running.call(Rpc.memberRemove(), request));
        log.info("Removed member " + Long.toHexString(self.getID()) + ", whose data is gone");
    }

    private void addLearner(ClusterConnection running, EtcdConfig config) throws IOException, InterruptedException {
        MemberAddRequest request = MemberAddRequest.newBuilder()
                .addAllPeerURLs(config.peerUrls())
                .setIsLearner(true)
                .build();
        joining = true;
        try {
            metrics.timed(Metric.ADD_LEARNER_DURATION_SECONDS, () -> running.call(Rpc.memberAdd(), request));
        } catch (IOException e) {
            metrics.add(Metric.IS_LEARNER_COUNT_TOTAL, 1, "false");
            throw e;
        }
        metrics.add(Metric.IS_LEARNER_COUNT_TOTAL, 1, "true");
        log.info("Added " + config.name() + " as a learner");
    }

    /** The configuration file for this member's next start. */
    public String configuration(EtcdConfig config) throws IOException, InterruptedException {
        Map<String, List<String>> founders = config.founders();
        String asFounder = config.forThisMember(founders, false);
        Optional<List<Member>> members = membersSoon(config);
        if (members.isEmpty()) {
            if (joining) throw new IOException("this member is to join a cluster that does not respond");
            return asFounder;
        }
        Optional<Member> self = self(members.get(), config);
        if (self.isEmpty()
                || !(self.get().getIsLearner() || self.get().getName().isEmpty())) {
            return asFounder;
        }
        // etcd lets a member join only if it names exactly the members that the cluster has.
        Map<String, List<String>> actual = new TreeMap<>();
        for (Member member : members.get()) actual.put(nameOf(member, founders), member.getPeerURLsList());
        return config.forThisMember(actual, true);
    }

    private static String nameOf(Member member, Map<String, List<String>> founders) {
        if (!member.getName().isEmpty()) return member.getName();
        return founders.entrySet().stream()
                .filter(founder -> hasAny(member, founder.getValue()))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(Long.toHexString(member.getID()));
    }

    /** Whether this process has added the member and has not seen it vote since. */
    public boolean isJoining() {
        return joining;
    }

    /** Promotes this member if it is a learner that has started. Fails until it has caught up. */
    public void promote(EtcdConfig config) throws IOException, InterruptedException {
        ClusterConnection running = cluster.at(urls(config));
        Optional<Member> self = self(running.members().getMembersList(), config);
        if (self.isEmpty() || self.get().getName().isEmpty()) return;
        if (self.get().getIsLearner() && !StandbyNames.isMarked(self.get().getName())) {
            MemberPromoteRequest request =
                    MemberPromoteRequest.newBuilder().setID(self.get().getID()).build();
            metrics.timed(Metric.MEMBER_PROMOTE_DURATION_SECONDS, () -> running.call(Rpc.memberPromote(), request));
            log.info("Promoted " + config.name() + " to a voting member");
        }
        joining = false;
    }

    /** Gives the cluster the peer URLs of the configuration, and says whether it had others. */
    public boolean updatePeerUrls(EtcdConfig config) throws IOException, InterruptedException {
        if (!config.describesThisMember()) return false;
        Member self = self(cluster.members().getMembersList(), config)
                .orElseThrow(() -> new IOException("the cluster has no member named " + config.name()));
        if (Set.copyOf(self.getPeerURLsList()).equals(Set.copyOf(config.peerUrls()))) return false;
        cluster.call(
                Rpc.memberUpdate(),
                MemberUpdateRequest.newBuilder()
                        .setID(self.getID())
                        .addAllPeerURLs(config.peerUrls())
                        .build());
        log.warn("Changed the peer URLs of " + config.name() + " to " + config.peerUrls() + "; it must restart");
        return true;
    }
}
