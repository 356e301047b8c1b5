package io.binnacle.prove.cluster;

import static io.binnacle.prove.cluster.MemberDamage.contents;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.binnacle.base.Covers;
import io.binnacle.base.LongTest;
import io.binnacle.prove.Needs;
import io.binnacle.prove.client.EtcdClient;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.ServerProcess;
import io.binnacle.prove.process.ServerSetup;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.Waiting;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Operators' mishaps on real processes. Member 0 has the mishap; the others are ours, or real etcd. A wiped member
 * among our own is left to the simulator and to {@code bin/prove incidents}.
 */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@LongTest
@Covers(
        seconds = 115,
        paths = {"safety/guard/", "replication/startup/", "autopilot/repair/", "safety/hashes/", "state/health/"})
class AmnesiaIT {

    private static final Duration WAIT_MAX = Duration.ofSeconds(60);
    private static final String GROWS_AT_ONCE = "--strict-reconfig-check=false";
    private static final String NO_REPAIR = "--autopilot=off";
    private static final String CAMPAIGN = "is starting a new election";
    private static final String VALUE = "a value that is written once";

    @TempDir
    Path temp;

    private final ServerCommand ours = Needs.ourServer();

    @Test
    void besideEtcdAWipedFounderServesNothingAndComesBackUnderANewId() throws Exception {
        ServerCommand etcd = Needs.etcd37().server();
        try (Cluster cluster = Cluster.foundOne(temp, ours, 3, List.of(GROWS_AT_ONCE, "--peer-auto-tls"))) {
            Membership membership = new Membership(cluster, Needs.etcd37());
            for (int member = 1; member < 3; member++) {
                cluster.join(member, etcd, membership.add(0, member, false));
            }
            cluster.lead(0);
            try (SteadyWriters writers = new SteadyWriters(cluster.addresses(), 2, Duration.ofSeconds(1))) {
                writers.awaitMore(50, WAIT_MAX);
                cluster.wipe(0);

                assertThat(refusal(cluster))
                        .contains("calls it as a peer", "binnacle member replace")
                        .doesNotContain("became leader");
                assertThat(refusal(cluster)).contains("calls it as a peer");

                membership.remove(1, 0);
                cluster.wipe(0);
                cluster.join(0, ours, membership.add(1, 0, true));
                membership.promote(1, 0);
                writers.awaitMore(50, WAIT_MAX);
                writers.stop();
                assertThat(writers.lost(cluster.client(0))).isEmpty();
            }
        }
    }

    @Test
    void besideEtcdAVoterThatReturnsEmptyOrOnAnOldCopyDoesNotElectTheMemberThatLags() throws Exception {
        ServerCommand etcd = Needs.etcd37().server();
        try (Cluster cluster = found(ours, etcd, etcd, List.of())) {
            Path data = cluster.setup(0).dataDir();
            cluster.stop(0);
            Directories.copy(data, temp.resolve("copy"));
            cluster.start(0, ours);
            leaveNewestWithTheFirstTwo(cluster, etcd);

            cluster.wipe(0);
            var refused =
                    catchThrowableOfType(StartFailure.class, () -> cluster.join(0, ours, cluster.initialCluster()));
            assertThat(refused.lines().toString()).contains("has already been bootstrapped", "binnacle member replace");

            cluster.wipe(0);
            Directories.copy(temp.resolve("copy"), data);
            try (ServerProcess stale = ServerProcess.launch(ours, cluster.setup(0))) {
                Waiting.until(
                        "the copy to be held back or refused",
                        WAIT_MAX,
                        () -> stale.log().contains("the data directory is a copy and may be out of date")
                                || stale.log().contains("has lost data that it may have acknowledged"));
                awaitCampaigns(cluster.process(2), 3);
                assertThat(cluster.process(2).log().contains("became leader")).isFalse();

                cluster.start(1, etcd);
                assertThat(cluster.client(2).awaitValue("newest")).isEqualTo(VALUE);
            }
        }
    }

    /** An emptied etcd member votes for the member that lags, but the write survives on the member that has it. */
    @Test
    void anEtcdMemberThatReturnsEmptyEndsNoMemberOfOurs() throws Exception {
        ServerCommand etcd = Needs.etcd37().server();
        try (Cluster cluster = found(etcd, ours, ours, List.of())) {
            leaveNewestWithTheFirstTwo(cluster, ours);
            cluster.wipe(0);
            cluster.join(0, etcd, cluster.initialCluster());

            try (ServerProcess holder = ServerProcess.launch(ours, cluster.setup(1))) {
                holder.log().await("lacks entries that are committed here");
                put(cluster.client(2), "later");
                assertThat(holder.exit()).isNull();
                assertThat(cluster.process(2).exit()).isNull();
            }
        }
    }

    @ParameterizedTest(name = "beside etcd: {0}")
    @ValueSource(booleans = {false, true})
    void aDamagedLeaderIsTheOneThatTheAlarmNamesAndServesNoValue(boolean mixed) throws Exception {
        try (Cluster cluster = found(ours, peer(mixed), peer(mixed), List.of())) {
            damage(cluster);
            cluster.start(0, ours, "--corrupt-check-time=1s", NO_REPAIR);
            Membership membership = new Membership(cluster, Needs.etcd37());
            long id = cluster.client(0).awaitHeader().getMemberId();
            membership.moveLeader(cluster.awaitLeader(), 0);

            Waiting.until(
                    "an alarm",
                    WAIT_MAX,
                    () -> !membership.ctl(1, "alarm", "list").stdout().isBlank());

            assertThat(membership.ctl(1, "alarm", "list").stdout().strip())
                    .matches("memberID:" + Long.toUnsignedString(id) + " +alarm:CORRUPT");
            Waiting.until("another leader", WAIT_MAX, () -> cluster.awaitLeader() != 0);
            for (String[] read : new String[][] {
                {"get", "k"},
                {"get", "k", "--consistency=s"},
                {"snapshot", "save", temp.resolve("saved").toString()}
            }) {
                assertThat(membership.ctl(0, read).stderr()).contains("etcdserver: corrupt cluster");
            }
            assertThat(cluster.client(1).awaitValue("k")).isEqualTo(VALUE);
        }
    }

    @ParameterizedTest(name = "beside etcd: {0}")
    @ValueSource(booleans = {false, true})
    void theCheckAtTheStartRemembersItsVerdictAfterThePeersHaveCompacted(boolean mixed) throws Exception {
        try (Cluster cluster =
                found(ours, peer(mixed), peer(mixed), List.of("--feature-gates=InitialCorruptCheck=true"))) {
            damage(cluster);
            assertThat(refusal(cluster)).contains("found data inconsistency with peers");

            put(cluster.client(1), "other");
            long revision = put(cluster.client(1), "other");
            EtcdClient.await("a compaction", () -> cluster.client(1).compact(revision, true));
            cluster.client(2).awaitReads();

            assertThat(refusal(cluster.setup(0).withFlags(List.of(NO_REPAIR))))
                    .contains("found data inconsistency with peers", "binnacle member replace");
            if (mixed) return;
            cluster.start(0, ours);
            cluster.node(0).awaitLog("unfence");
            assertThat(cluster.client(0).awaitValue("k")).isEqualTo(VALUE);
        }
    }

    @ParameterizedTest(name = "beside etcd: {0}")
    @ValueSource(booleans = {false, true})
    void aLearnerThatIsForcedIsAClusterOfOneThatEtcdCanTakeOver(boolean mixed) throws Exception {
        try (Cluster cluster = Cluster.foundOne(temp, peer(mixed), 2, List.of(GROWS_AT_ONCE))) {
            put(cluster.client(0), "k");
            cluster.join(1, ours, new Membership(cluster, Needs.etcd37()).add(0, 1, true));
            cluster.kill(0);
            cluster.stop(1);

            cluster.start(1, ours, "--force-new-cluster");
            put(cluster.client(1), "forced");
            cluster.stop(1);
            cluster.start(1, peer(mixed));

            assertThat(cluster.client(1).awaitValue("k")).isEqualTo(VALUE);
            assertThat(cluster.client(1).awaitValue("forced")).isEqualTo(VALUE);
        }
    }

    private ServerCommand peer(boolean mixed) {
        return mixed ? Needs.etcd37().server() : ours;
    }

    private Cluster found(ServerCommand first, ServerCommand second, ServerCommand third, List<String> flags)
            throws StartFailure {
        Cluster cluster = Cluster.found(temp, List.of(first, second, third), flags);
        cluster.awaitLeader();
        return cluster;
    }

    /** Ends with members 0 and 1 down, and member 2 running alone without their newest write. */
    private static void leaveNewestWithTheFirstTwo(Cluster cluster, ServerCommand third) {
        cluster.lead(1);
        cluster.client(2).awaitReads();
        cluster.stop(2);
        put(cluster.client(1), "newest");
        Waiting.untilText("newest", WAIT_MAX, () -> contents(cluster.database(1)));
        put(cluster.client(1), "after"); // its sync also stores the commit index of "newest"
        cluster.kill(1);
        cluster.kill(0);
        cluster.launch(2, third);
        awaitCampaigns(cluster.process(2), 1);
    }

    private static void awaitCampaigns(ServerProcess process, int more) {
        long before = process.log().count(CAMPAIGN);
        Waiting.until(more + " more campaigns", WAIT_MAX, () -> process.log().count(CAMPAIGN) >= before + more);
    }

    /** Leaves member 0 stopped, with one letter changed in the value of k. */
    private static void damage(Cluster cluster) throws IOException {
        put(cluster.client(0), "k");
        cluster.stop(0);
        assertThat(contents(cluster.database(0)).contains(VALUE)).isTrue();
        MemberDamage.forgeFirstByte(cluster.database(0), VALUE, 'A');
    }

    /** Starts member 0, which must exit with an error, and returns its log. */
    private String refusal(Cluster cluster) {
        return refusal(cluster.setup(0));
    }

    private String refusal(ServerSetup setup) {
        try (ServerProcess process = ServerProcess.launch(ours, setup)) {
            assertThat(process.awaitExit(WAIT_MAX)).as(process.log().tail(20)).isEqualTo(1);
            return String.join("\n", process.log().lines());
        }
    }

    private static long put(EtcdClient client, String key) {
        return client.awaitPut(key, VALUE).getHeader().getRevision();
    }
}
