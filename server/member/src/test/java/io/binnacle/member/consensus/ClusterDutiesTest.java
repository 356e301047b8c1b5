package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.api.membershippb.DowngradeInfoSetRequest;
import io.binnacle.base.Bytes;
import io.binnacle.base.Check;
import io.binnacle.base.MemberIds;
import io.binnacle.base.Seed;
import io.binnacle.base.json.JsonObject;
import io.binnacle.io.Offload;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Member;
import io.binnacle.member.apply.Outcome;
import io.binnacle.member.apply.Refusal;
import io.binnacle.member.apply.SemVer;
import io.binnacle.member.cluster.OtherMembers;
import io.binnacle.member.cluster.PeerCalls;
import io.binnacle.member.cluster.VersionMonitor;
import io.binnacle.member.hashes.HashMonitor;
import io.binnacle.member.logging.CapturedLog;
import io.binnacle.member.peer.PeerAnswer;
import io.binnacle.mvcc.HashAnswer;
import io.binnacle.rpc.Metadata;
import io.binnacle.wal.WalReading;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Three members agree on a version and detect which of them has corrupted keys. */
class ClusterDutiesTest {

    private static final long SEED = Seed.value();
    private static final long CHECK_NANOS = TimeUnit.SECONDS.toNanos(3);

    private final SimGroup group = new SimGroup(SEED);
    private final Direct others = new Direct();

    /** In-process calls between members, with responses that the test can alter. */
    private final class Direct implements PeerCalls {
        final Map<Long, String> versions = new HashMap<>();
        final Set<Long> silent = new HashSet<>();
        final Set<Long> damaged = new HashSet<>();

        private @Nullable LocalMember at(long id) {
            if (silent.contains(id)) return null;
            return group.running().stream()
                    .map(SimGroup.Node::member)
                    .filter(each -> each.id() == id)
                    .findFirst()
                    .orElse(null);
        }

        private PeerAnswer versionOf(long id) {
            if (at(id) == null) return new PeerAnswer.Failed("silent");
            JsonObject json = new JsonObject().put("etcdserver", versions.getOrDefault(id, SemVer.SERVER.toString()));
            return new PeerAnswer.Answered(200, Metadata.EMPTY, json.toBytes());
        }

        /** Serves versions and hashes. */
        @Override
        public void call(
                List<String> urls,
                String method,
                String path,
                Metadata headers,
                Bytes body,
                long timeoutNanos,
                Consumer<PeerAnswer> then) {
            long id = MemberIds.member(urls, "etcd-cluster");
            if (path.equals("/version")) {
                then.accept(versionOf(id));
                return;
            }
            long revision = Long.parseLong(body.toUtf8().replaceAll("\\D", ""));
            if (!(Check.present(at(id)).database().hash(revision) instanceof HashAnswer.Hash hash)) {
                then.accept(new PeerAnswer.Failed("it lags"));
                return;
            }
            JsonObject json = new JsonObject()
                    .put("hash", hash.hash() ^ (damaged.contains(id) ? 1 : 0))
                    .put("compact_revision", hash.compactRevision());
            then.accept(new PeerAnswer.Answered(200, Metadata.EMPTY, json.toBytes()));
        }
    }

    private void found(long keysNanos, long compactionsNanos) throws Exception {
        Offload offload = group.scheduler.offload(TimeUnit.MILLISECONDS.toNanos(5));
        group.duties = made -> Stream.concat(
                        VersionMonitor.duties(made, new OtherMembers(others), CHECK_NANOS).stream(),
                        HashMonitor.duties(made, others, offload, keysNanos, compactionsNanos).stream())
                .toList();
        group.found("m1", "m2", "m3");
    }

    private static @Nullable String version(SimGroup.Node node) {
        SemVer version = node.member().membership().clusterVersion();
        return version == null ? null : version.toString();
    }

    private void awaitVersion(String version) {
        group.until(
                "version " + version, () -> group.running().stream().allMatch(node -> version.equals(version(node))));
    }

    private void awaitStorage(String version) {
        group.until(
                "storage " + version,
                () -> group.running().stream()
                        .allMatch(node -> node.member()
                                .database()
                                .storageVersion()
                                .toString()
                                .equals(version)));
    }

    private void put(int keys) {
        List<SimGroup.Put> puts = new ArrayList<>();
        SimGroup.Node leader = group.awaitLeader();
        for (int key = 0; key < keys; key++) puts.add(leader.put("k" + key, "v"));
        group.until("puts", () -> puts.stream().allMatch(SimGroup.Put::done));
        group.settle();
    }

    private Outcome propose(Kind kind, Bytes request) {
        List<Outcome> outcomes = new ArrayList<>();
        group.awaitLeader().member().proposals().propose(kind, request, Identity.NONE, outcomes::add);
        group.until(kind.toString(), () -> !outcomes.isEmpty());
        return outcomes.getFirst();
    }

    private void enableDowngrade() {
        var request = DowngradeInfoSetRequest.newBuilder().setEnabled(true).setVer("3.6.0");
        propose(Kind.DOWNGRADE_INFO_SET, Bytes.of(request.build().toByteArray()));
    }

    private boolean corrupt() {
        return group.running().stream()
                .allMatch(node -> node.member().published().alarms().corrupt());
    }

    private long accused() {
        return group.running()
                .getFirst()
                .member()
                .published()
                .alarms()
                .raised()
                .getFirst()
                .getMemberID();
    }

    @Test
    void theClusterGetsTheVersionOfItsMembersAndStorageFollowsEverywhere() throws Exception {
        found(0, 0);

        awaitVersion("3.7.0");
        awaitStorage("3.7.0");
    }

    @Test
    void oldMembersHoldTheVersionDownUntilTheyAreNew() throws Exception {
        for (String name : List.of("m1", "m2", "m3")) { // the leader still knows its own real version
            others.versions.put(MemberIds.member(List.of(SimGroup.url(name)), "etcd-cluster"), "3.6.16");
        }
        found(0, 0);

        awaitVersion("3.6.0");
        awaitStorage("3.6.0");
        others.versions.clear();
        awaitVersion("3.7.0");
        awaitStorage("3.7.0");
    }

    @Test
    void eachMemberWarnsOnceOfAMemberWhosePatchReleaseIsTooOld() throws Exception {
        long old = MemberIds.member(List.of(SimGroup.url("m1")), "etcd-cluster");
        others.versions.put(old, "3.6.13");
        others.versions.put(MemberIds.member(List.of(SimGroup.url("m2")), "etcd-cluster"), "3.6.16");
        CapturedLog lines = new CapturedLog("io.binnacle.member.cluster.VersionSurvey", Level.WARN);
        try (lines) {
            found(0, 0);
            group.pass(TimeUnit.MINUTES.toMillis(1));
        }

        assertThat(lines.list)
                .hasSize(2)
                .allSatisfy(line -> assertThat(String.valueOf(line.getKeyValuePairs()))
                        .contains(Member.hex(old))
                        .contains("3.6.13")
                        .contains("3.6.14"));
    }

    @Test
    void aClusterWhoseMembersCannotAllBeAskedBeginsLowAndRises() throws Exception {
        for (String name : List.of("m1", "m2", "m3")) {
            others.silent.add(MemberIds.member(List.of(SimGroup.url(name)), "etcd-cluster"));
        }
        found(0, 0);

        awaitVersion("3.0.0");
        others.silent.clear();
        awaitVersion("3.7.0");
    }

    @Test
    void aDowngradeLowersClusterAndStorageAndLastsWhileAMemberIsNew() throws Exception {
        found(0, 0);
        awaitStorage("3.7.0");
        enableDowngrade();

        awaitVersion("3.6.0");
        awaitStorage("3.6.0");
        group.pass(10_000);

        assertThat(group.running())
                .allSatisfy(node -> assertThat(
                                node.member().membership().downgrade().enabled())
                        .isTrue());
        propose(
                Kind.DOWNGRADE_INFO_SET,
                Bytes.of(DowngradeInfoSetRequest.getDefaultInstance().toByteArray()));
        awaitVersion("3.7.0");
    }

    @Test
    void theStorageVersionFallsOnlyAfterTheSnapshotThatAnOlderReleaseNeeds() throws Exception {
        found(0, 0);
        awaitStorage("3.7.0");
        SimGroup.Node slow = group.follower();
        slow.stallCommits(true); // a snapshot is written after the database

        enableDowngrade();
        awaitVersion("3.6.0");
        group.pass(10_000);

        assertThat(slow.member().database().storageVersion()).hasToString("3.7.0");
        slow.stallCommits(false);
        awaitStorage("3.6.0");
    }

    @Test
    void theStorageVersionWaitsForThatSnapshotThoughTheMemberEndsBeforeItIsWritten() throws Exception {
        found(0, 0);
        awaitStorage("3.7.0");
        SimGroup.Node ends = group.follower();
        enableDowngrade();
        group.until("the lower version", () -> "3.6.0".equals(version(ends)));
        long lowered = ends.applied();
        group.until(
                "it is in the database",
                () -> ends.member().database().backend().consistentIndex() >= lowered);

        ends.crash(false);
        ends.start();
        group.until(
                "the storage version falls",
                () -> ends.member().database().storageVersion().toString().equals("3.6.0"));

        assertThat(WalReading.validSnapshots(ends.disk, ends.setup.log().walDir())
                        .getLast()
                        .index())
                .isGreaterThanOrEqualTo(lowered);
    }

    @Test
    void membersWithTheSameKeysRaiseNoAlarm() throws Exception {
        found(CHECK_NANOS, CHECK_NANOS);
        put(20);
        group.pass(10_000);

        assertThat(corrupt()).isFalse();
    }

    @Test
    void theMemberWithOtherKeysIsNamedInAnAlarmThatStopsAllWrites() throws Exception {
        found(CHECK_NANOS, 0);
        put(20);
        SimGroup.Node damaged = group.follower();
        others.damaged.add(damaged.member().id());

        group.until("the alarm", this::corrupt);

        assertThat(accused()).isEqualTo(damaged.member().id());
        SimGroup.Put put = group.awaitLeader().put("k", "v");
        group.until("an answer", put::done);
        assertThat(put.outcome).isEqualTo(new Outcome.Refused(Refusal.CORRUPT));
    }

    @Test
    void aCompactionHashedOtherwiseNamesTheMember() throws Exception {
        found(0, CHECK_NANOS);
        put(20);
        propose(Kind.COMPACTION, new io.binnacle.api.kv.Compaction(10, false).encoded());
        group.until(
                "compacted",
                () -> group.running().stream()
                        .allMatch(node -> !node.member()
                                .database()
                                .store()
                                .compactionHashes()
                                .all()
                                .isEmpty()));
        SimGroup.Node damaged = group.follower();
        others.damaged.add(damaged.member().id());

        group.until("the alarm", this::corrupt);

        assertThat(accused()).isEqualTo(damaged.member().id());
    }
}
