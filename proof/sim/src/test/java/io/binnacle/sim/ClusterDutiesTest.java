package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.binnacle.api.membershippb.DowngradeInfoSetRequest;
import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.transport.http.PeerAnswer;
import io.binnacle.member.state.commands.Member;
import io.binnacle.member.state.commands.Outcome;
import io.binnacle.member.state.commands.Refusal;
import io.binnacle.member.state.slowrequests.CapturedLog;
import io.binnacle.rpc.Metadata;
import io.binnacle.sim.fault.DatabaseDamage;
import io.binnacle.sim.fault.Setups;
import io.binnacle.sim.world.Host;
import io.binnacle.wal.WalReading;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Three members agree on a version and detect which of them has corrupted keys. */
class ClusterDutiesTest {

    private static final String VALUE = "x".repeat(500);

    private final Script script = Script.strict(Seed.value());

    /** What peers hear from {@code /version} in place of the truth, by peer URL. */
    private final Map<String, PeerAnswer> versions = new HashMap<>();

    /** The autopilot is off, or it would repair a member that etcd's checks are to name. */
    private void found(boolean checksKeys, boolean checksCompactions) throws Exception {
        script.net.overrides.response = (urls, path) -> path.equals("/version") ? versions.get(urls.getFirst()) : null;
        script.found(3, host -> {
            host.checksKeys = checksKeys;
            host.checksCompactions = checksCompactions;
            host.autopilot = AutopilotCluster.OFF;
        });
    }

    private void reportVersion(int host, String version) {
        Bytes body = Bytes.utf8("{\"etcdserver\":\"" + version + "\",\"etcdcluster\":\"3.7.0\"}");
        versions.put(Setups.peerUrl(host), new PeerAnswer.Answered(200, Metadata.EMPTY, body));
    }

    private static String version(LocalMember member) {
        return String.valueOf(member.membership().clusterVersion());
    }

    private static String storage(LocalMember member) {
        return member.database().storageVersion().toString();
    }

    private void awaitVersion(String version) {
        script.untilAll("version " + version, member -> version(member).equals(version));
    }

    private void awaitStorage(String version) {
        script.untilAll("storage " + version, member -> storage(member).equals(version));
    }

    private void beginDowngrade() {
        script.core.commit(DowngradeInfoSetRequest.newBuilder().setEnabled(true).setVer("3.6.0"));
    }

    private boolean corrupt() {
        return script.running().stream()
                .allMatch(host -> script.published(host).alarms().corrupt());
    }

    @Test
    void oldMembersHoldTheVersionDownUntilTheyAreNew() throws Exception {
        for (int host = 1; host <= 3; host++) reportVersion(host, "3.6.16"); // the leader knows its real version
        found(false, false);

        awaitVersion("3.6.0");
        awaitStorage("3.6.0");
        versions.clear();
        awaitVersion("3.7.0");
        awaitStorage("3.7.0");
    }

    @Test
    void eachMemberWarnsOnceOfAMemberWhosePatchReleaseIsTooOld() throws Exception {
        reportVersion(1, "3.6.13");
        reportVersion(2, "3.6.16");
        var lines = new CapturedLog("io.binnacle.member.replication.cluster.VersionSurvey", Level.WARN);
        try (lines) {
            found(false, false);
            script.run(60 * SECOND);
        }

        assertThat(lines.list)
                .hasSize(2)
                .allSatisfy(line -> assertThat(String.valueOf(line.getKeyValuePairs()))
                        .contains(Member.hex(script.id(script.host(1))))
                        .contains("3.6.13")
                        .contains("3.6.14"));
    }

    @Test
    void aClusterWhoseMembersCannotAllBeAskedBeginsLowAndRises() throws Exception {
        for (int host = 1; host <= 3; host++) versions.put(Setups.peerUrl(host), new PeerAnswer.Failed("silent"));
        found(false, false);

        awaitVersion("3.0.0");
        versions.clear();
        awaitVersion("3.7.0");
    }

    @Test
    void aDowngradeLowersClusterAndStorageAndLastsWhileAMemberIsNew() throws Exception {
        found(false, false);
        awaitStorage("3.7.0");
        beginDowngrade();

        awaitVersion("3.6.0");
        awaitStorage("3.6.0");
        script.run(10 * SECOND);

        assertThat(script.running())
                .allSatisfy(host -> assertThat(
                                script.member(host).membership().downgrade().enabled())
                        .isTrue());
        script.core.commit(DowngradeInfoSetRequest.newBuilder());
        awaitVersion("3.7.0");
    }

    @Test
    void theStorageVersionFallsOnlyAfterTheSnapshotThatAnOlderReleaseNeeds() throws Exception {
        found(false, false);
        awaitStorage("3.7.0");
        Host slow = script.follower();
        script.core.stallCommits(slow); // a snapshot is written after the database

        beginDowngrade();
        awaitVersion("3.6.0");
        script.run(10 * SECOND);

        assertThat(script.member(slow).database().storageVersion()).hasToString("3.7.0");
        slow.resume();
        awaitStorage("3.6.0");
    }

    @Test
    void theStorageVersionWaitsForThatSnapshotThoughTheMemberEndsBeforeItIsWritten() throws Exception {
        found(false, false);
        awaitStorage("3.7.0");
        Host ends = script.follower();
        beginDowngrade();
        script.until("the lower version", () -> "3.6.0".equals(version(script.member(ends))));
        long lowered = script.core.applied(ends);
        script.until(
                "it is in the database",
                () -> script.member(ends).database().backend().consistentIndex() >= lowered);

        script.restart(ends, false);
        script.until(
                "the storage version falls", () -> storage(script.member(ends)).equals("3.6.0"));

        assertThat(WalReading.validSnapshots(
                                ends.disk(), script.member(ends).setup().log().walDir())
                        .getLast()
                        .index())
                .isGreaterThanOrEqualTo(lowered);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theMemberWithOtherKeysIsNamedInAnAlarmThatStopsAllWrites(boolean byCompaction) throws Exception {
        found(!byCompaction, byCompaction);
        script.core.putAll(script.leader(), 20, VALUE);
        script.run(SECOND); // until the database files have them
        Host damaged = script.follower();
        script.damaged.add(damaged);
        DatabaseDamage.value(damaged, Host.DATABASE, VALUE, 0);
        if (byCompaction) script.compact(script.leader(), 10);

        script.until("the alarm", this::corrupt);

        assertThat(script.core.alarms(script.leader()).getFirst().getMemberID()).isEqualTo(script.id(damaged));
        CoreCalls.Write put = script.core.put(script.leader(), "k", "v");
        script.until("an answer", put::done);
        assertThat(put.outcome).isEqualTo(new Outcome.Refused(Refusal.CORRUPT));
    }

    @Test
    void aFollowerMayLagBehindTheCompactionOfAnEmptiedStore() {
        Host leader = script.found(3);
        script.compact(leader, script.put(leader, "k", "v"));
        long emptied = script.api.delete(leader, "k", "");
        script.converged();
        script.core.stall(script.follower(), "apply", 12 * SECOND);
        script.compact(leader, emptied);
        script.run(12 * SECOND);
        assertThat(script.core.alarms(leader)).as("alarms").isEmpty();
    }
}
