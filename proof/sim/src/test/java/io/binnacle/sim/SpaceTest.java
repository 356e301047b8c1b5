package io.binnacle.sim;

import static io.binnacle.sim.Script.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmMember;
import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.api.etcdserverpb.PutResponse;
import io.binnacle.api.etcdserverpb.RequestOp;
import io.binnacle.api.etcdserverpb.TxnRequest;
import io.binnacle.api.status.Space;
import io.binnacle.base.Check;
import io.binnacle.base.Seed;
import io.binnacle.client.etcd.Rpc;
import io.binnacle.member.replication.ports.ClientCheckpoint;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.state.actions.Action;
import io.binnacle.member.state.actions.AutopilotSettings;
import io.binnacle.member.state.actions.Mode;
import io.binnacle.sim.client.Answer;
import io.binnacle.sim.world.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the autopilot does about a quota that fills up, and about a flood of writes. */
final class SpaceTest {

    private static final long QUOTA = 8_000_000;
    private static final long PATIENCE = 20 * SECOND;
    private static final int LARGE = 50_000;
    private static final String NO_SPACE = "etcdserver: mvcc: database space exceeded";
    private static final String EVENTS = "/registry/events/";

    private final Script script = new Script(Seed.value(), 1, 10_000);
    private final Host host = script.host(1);

    @Test
    void aPrefixThatGrowsIsRefusedAndNotTheLargestWhileTheRestGoesOn() throws Exception {
        restart(selfWith(Action.REFUSE_PREFIX), QUOTA);
        for (int pod = 0; pod < 80; pod++)
            assertThat(put("/registry/pods/a/" + pod, LARGE)).isEmpty();
        script.run(11 * SECOND);

        assertThat(fill(number -> EVENTS + "ns" + number % 3 + "/" + number))
                .isEqualTo(NO_SPACE + ": the prefix /registry/events/ is full");

        assertThat(member().published().alarms().raised()).isEmpty();
        assertThat(script.api.tryTxn(host, nested(EVENTS + "new"))).isInstanceOf(Answer.Failed.class);
        assertThat(put(EVENTS + "ns0/0", LARGE + 100)).as("marked for deletion").isEmpty();
        assertThat(put("/registry/pods/a/new", 2_000)).isEmpty();
        assertThat(put("compact_rev_key", 10)).isEmpty();
        script.api.grant(host, 0, 600);
        script.run(30 * SECOND);
        assertThat(member().autopilot().status().space().prefixes())
                .extracting(prefix -> prefix.name() + " " + prefix.refused())
                .containsExactly("/registry/pods/ false", "/registry/events/ true");

        script.compact(host, delete(EVENTS));
        script.until("it is admitted", () -> actions().contains("admit-prefix"));
        assertThat(actions()).containsOnlyOnce("refuse-prefix");
        assertThat(put(EVENTS + "new", LARGE)).isEmpty();
    }

    @Test
    void aBurstCannotJumpTheReserve() throws Exception {
        restart(selfWith(Action.REFUSE_PREFIX), QUOTA);
        List<Script.Pending<PutResponse>> burst = new ArrayList<>();
        for (int number = 0; number < 250; number++) burst.add(send("/jobs/one/" + number, LARGE));
        script.until("all are answered", () -> burst.stream().allMatch(each -> each.answer != null));

        assertThat(member().published().alarms().raised()).isEmpty();
        assertThat(put("/jobs/one/more", 1)).endsWith("the prefix /jobs/one/ is full");
        assertThat(put("/jobs/two/more", 1)).isEmpty();
    }

    @Test
    void historyNeverKeepsKubernetesFromCompacting() throws Exception {
        restart(selfWith(Action.REFUSE_PREFIX), QUOTA);
        put("compact_rev_key", 10);

        assertThat(fill(_ -> "/registry/pods/a/hot")).isEqualTo(NO_SPACE + ": the store waits for a compaction");

        assertThat(put("/registry/leases/node", 500)).isEmpty();
        assertThat(put("compact_rev_key", 10)).as("the compactor's key").isEmpty();
        script.compact(host, member().published().kv().revision());
        script.until("all is admitted", () -> actions().contains("admit-prefix"));
        assertThat(put("/registry/pods/a/new", LARGE)).isEmpty();
    }

    @Test
    void selfDiscardsNoHistoryAndClearsItsAlarmOnlyOnceThereIsRoom() throws Exception {
        restart(Mode.SELF, QUOTA);
        assertThat(fill(_ -> "/a/hot")).isEqualTo(NO_SPACE);
        script.run(30 * SECOND);
        assertThat(actions())
                .as("actions without room")
                .doesNotContain("compact", "disarm")
                .doesNotHaveDuplicates();
        assertThat(member().published().alarms().noSpace()).isTrue();

        script.compact(host, member().published().kv().revision());
        script.run(7 * SECOND);

        assertThat(actions()).contains("disarm");
        assertThat(put("/a/hot", LARGE)).isEmpty();
    }

    @Test
    void aFileThatIsTooLongIsShrunkBeforeTheAlarmIsCleared() throws Exception {
        restart(Mode.SELF, 2_000_000);
        fill(_ -> "/a/hot");
        script.compact(host, member().published().kv().revision());

        restart(Mode.SELF, 1_000_000);
        script.until("the alarm is over", () -> !member().published().alarms().noSpace());

        assertThat(actions()).as("in order").containsExactly("defragment", "disarm");
        assertThat(put("/a/hot", LARGE)).isEmpty();
    }

    @Test
    void fullCompactsBeforeAWriteFailsAndKeepsTheNewerHistory() throws Exception {
        restart(Mode.FULL, QUOTA);

        for (int number = 0; number < 400; number++) {
            assertThat(put("/a/hot", LARGE)).as("put %d", number).isEmpty();
            script.run(SECOND / 20);
        }

        assertThat(actions()).contains("compact").doesNotContain("refuse-prefix");
        var store = member().published().kv();
        assertThat(store.revision() - store.compactRevision()).isGreaterThan(50);
    }

    @Test
    void fullKeepsHistoryThatIsNotTheCause() throws Exception {
        restart(Mode.FULL, 1_000_000);
        script.puts(host, "small", 20);
        fill(number -> "key" + number);
        script.run(30 * SECOND);

        assertThat(actions()).as("actions without cause").doesNotContain("compact");
    }

    /** As in etcd's own test of the alarm. */
    @Test
    void aTinyQuotaRaisesTheAlarmAndLeavesTheOperatorTime() throws Exception {
        restart(Mode.FULL, 4_000_000);
        assertThat(fill(number -> "/a/" + number % 8)).as("the plain refusal").isEqualTo(NO_SPACE);
        script.run(4 * SECOND);
        assertThat(put("other", 64)).isEqualTo(NO_SPACE);
        assertThat(actions()).as("actions before the operator").isEmpty();

        script.until("the alarm is over", () -> !member().published().alarms().noSpace());
        assertThat(actions()).contains("compact", "disarm");
    }

    @Test
    void offFillsUpAndStaysFullAsEtcdDoes() throws Exception {
        restart(new AutopilotSettings(Mode.OFF, SECOND, Map.of(EVENTS, 1L), Map.of()), QUOTA);
        assertThat(fill(number -> EVENTS + number)).isEqualTo(NO_SPACE);

        script.compact(host, delete(EVENTS));
        script.run(30 * SECOND);

        assertThat(member().published().alarms().noSpace()).isTrue();
        assertThat(actions()).isEmpty();
    }

    @Test
    void freeSpaceIsGivenBackAfterThePatienceAndNotWhileASnapshotPinsIt() throws Exception {
        restart(Mode.SELF, 4_000_000);
        for (int number = 0; number < 40; number++) put("/a/" + number, LARGE);
        script.compact(host, delete("/a/"));
        script.run(PATIENCE - 2 * SECOND);
        List<ClientCheckpoint> snapshot = new ArrayList<>();
        member().database().checkpoint(snapshot::add);
        script.run(10 * SECOND);
        assertThat(actions()).as("beside a snapshot").isEmpty();

        snapshot.getFirst().close();
        script.run(3 * PATIENCE);

        assertThat(actions()).containsExactly("defragment");
        assertThat(member().database().backend().sizeBytes()).isLessThan(200_000);
    }

    @Test
    void aLimitHoldsOnItsMemberAndWhatOthersAcceptIsAppliedThereToo() throws Exception {
        restart(new AutopilotSettings(Mode.SELF, PATIENCE, Map.of("logs-", 220_000L), Map.of()), -1);
        Host unlimited = script.grow(false);

        assertThat(fill(number -> "logs-" + number)).endsWith("the prefix logs- is full");
        assertThat(member().published().kv().index().liveKeys()).isEqualTo(4);
        assertThat(put("logs-0", LARGE)).isEmpty();
        script.put(unlimited, "logs-past", "x".repeat(LARGE));
        script.converged();
        script.run(2 * SECOND);
        Space.Prefix logs = member().autopilot().status().space().prefixes().getFirst();
        assertThat(logs).isEqualTo(new Space.Prefix("logs-", 5, logs.bytes(), 220_000, true));

        delete("logs-");
        script.run(2 * SECOND);
        assertThat(put("logs-again", LARGE)).isEmpty();
        assertThat(actions()).containsExactly("limit-prefix");
    }

    @Test
    void aMemberOverItsQuotaAppliesWhatTheOthersDo() throws Exception {
        Host roomy = script.grow(false);
        restart(Mode.SELF, 100_000);

        script.put(roomy, "/a/large", "x".repeat(200_000));

        script.converged();
    }

    @Test
    void anAlarmRaisedByHandStaysAndSoDoesAnothersUntilThatIsRemoved() throws Exception {
        Host learner = script.grow(true);
        long other = script.id(learner);
        learner.stop();
        for (long id : new long[] {member().id(), other}) {
            AlarmRequest raise = ApiCalls.raising(AlarmType.NOSPACE, id).build();
            script.must(host, Rpc.alarm(), raise);
        }
        script.run(20 * SECOND);
        assertThat(member().published().alarms().raised()).hasSize(2);

        script.api.removeMember(host, other);
        script.run(20 * SECOND);

        assertThat(member().published().alarms().raised())
                .extracting(AlarmMember::getMemberID)
                .containsExactly(member().id());
    }

    @Test
    void aLeaseUpdatePassesAFloodOfWritesAndTheFloodLosesNone() throws Exception {
        restart(selfWith(Action.HOLD_WRITES), -1);
        put("/registry/leases/node", 500);
        script.run(2 * SECOND);
        Check.present(host.life()).hold(member().agents().core().getFirst(), SECOND);
        List<Script.Pending<PutResponse>> flood = new ArrayList<>();
        for (int number = 0; number < 1_000; number++) flood.add(send(EVENTS + number, 100));
        script.run(SECOND / 2);

        long revision = script.put(host, "/registry/leases/node", "renewed");

        assertThat(revision).as("the place of the lease").isLessThan(100);
        script.until("all are answered", () -> flood.stream().allMatch(each -> each.answer != null));
        assertThat(flood).allMatch(each -> each.answer instanceof Answer.Answered);
    }

    @Test
    void writesThatWaitInVainEndAndLeaveTheLaneOpen() throws Exception {
        restart(selfWith(Action.HOLD_WRITES), -1);
        Host second = script.grow(false);
        script.api.grant(host, 0, 600);
        script.run(2 * SECOND);
        script.isolate(second, true);
        List<Script.Pending<PutResponse>> flood = new ArrayList<>();
        for (int number = 0; number < 300; number++) {
            long timeout = number % 2 == 0 ? SECOND : 60 * SECOND;
            flood.add(script.api.sendPut(host, "k", "x", timeout));
        }
        script.run(16 * SECOND);
        assertThat(flood).allMatch(each -> each.answer instanceof Answer.Failed);

        script.isolate(second, false);
        script.leader();
        script.put(host, "k", "v");
    }

    @Test
    void writesThatADeadLeaderHasLostHoldUpNoNewOne() throws Exception {
        restart(selfWith(Action.HOLD_WRITES), -1);
        Host old = script.grow(false);
        script.grow(false);
        script.lead(old);
        script.api.grant(host, 0, 600);
        script.run(2 * SECOND);
        old.kill(true);
        List<Script.Pending<PutResponse>> lost = new ArrayList<>();
        for (int number = 0; number < 200; number++) lost.add(send("k", 1));
        script.leaderOtherThan(old);

        assertThat(put("new", 1)).isEmpty();

        assertThat(lost).as("writes that have yet to time out").anyMatch(each -> each.answer == null);
    }

    @Test
    void byDefaultAPrefixMayFillTheQuota() throws Exception {
        restart(Mode.SELF, QUOTA);

        assertThat(fill(number -> EVENTS + number)).isEqualTo(NO_SPACE);
    }

    @Test
    void aStoreThatStartsNearlyFullIsRefusedOnlyWhatGrowsFromThenOn() throws Exception {
        for (int number = 0; member().database().backend().usedBytes() < QUOTA / 100 * 91; number++) {
            put("/registry/secrets/" + number, LARGE);
        }
        restart(selfWith(Action.REFUSE_PREFIX), QUOTA);
        script.run(10 * SECOND);
        assertThat(put("/registry/secrets/new", 1)).isEmpty();

        assertThat(fill(number -> EVENTS + number)).endsWith("the prefix /registry/events/ is full");
    }

    @Test
    void theRunbookForAFullQuotaEndsARefusal() throws Exception {
        restart(selfWith(Action.REFUSE_PREFIX), QUOTA);
        assertThat(fill(number -> "/jobs/" + (char) ('a' + number % 12) + number))
                .endsWith("is full");

        script.compact(host, delete("/jobs/a"));
        script.run(7 * SECOND);

        assertThat(put("/jobs/new", LARGE)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kubernetes.io/", "/clusters/one/"})
    void anotherPrefixOfTheApiServerIsLearnedFromItsKeys(String registry) throws Exception {
        restart(selfWith(Action.REFUSE_PREFIX), QUOTA);
        put(registry + "masterleases/10.0.0.1", 100);

        assertThat(fill(number -> registry + (number % 5 < 3 ? "secrets/" : "events/") + number))
                .endsWith("the prefix " + registry + "secrets/ is full");
        assertThat(put(registry + "pods/new", 100)).isEmpty();
    }

    private static AutopilotSettings selfWith(Action action) {
        return new AutopilotSettings(Mode.SELF, PATIENCE, Map.of(), Map.of(action, true));
    }

    private void restart(Mode mode, long quotaBytes) throws Exception {
        restart(new AutopilotSettings(mode, PATIENCE), quotaBytes);
    }

    private void restart(AutopilotSettings autopilot, long quotaBytes) throws Exception {
        script.quotaBytes = quotaBytes;
        script.core.restart(host, autopilot);
    }

    private LocalMember member() {
        return script.member(host);
    }

    private List<String> actions() {
        return script.core.actions(host);
    }

    /** Puts large values until one is refused, and returns why. */
    private String fill(IntFunction<String> keys) {
        for (int number = 0; number < 2 * QUOTA / LARGE; number++) {
            String refusal = put(keys.apply(number), LARGE);
            if (!refusal.isEmpty()) return refusal;
        }
        throw new AssertionError("nothing was refused");
    }

    /** Returns the error, or an empty text. */
    private String put(String key, int bytes) {
        return script.api.tryPut(host, key, "x".repeat(bytes)) instanceof Answer.Failed<PutResponse>(var status)
                ? status.message()
                : "";
    }

    private Script.Pending<PutResponse> send(String key, int bytes) {
        return script.api.sendPut(host, key, "x".repeat(bytes), 8 * SECOND);
    }

    private static TxnRequest.Builder nested(String key) {
        var inner = TxnRequest.newBuilder().addSuccess(ApiCalls.putOp(key, "x"));
        return TxnRequest.newBuilder().addSuccess(RequestOp.newBuilder().setRequestTxn(inner));
    }

    private long delete(String prefix) {
        return script.api.delete(host, prefix, prefix + "~");
    }
}
