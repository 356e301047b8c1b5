package io.binnacle.sim;

import static io.binnacle.sim.Script.MILLI;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.base.Seed;
import io.binnacle.member.replication.cluster.AutoCompactor;
import io.binnacle.member.replication.cluster.CompactionPolicy;
import io.binnacle.member.state.slowrequests.CapturedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** Members auto-compact on etcd's schedule. Runs on virtual time. */
class AutoCompactorTest {

    private static final long STEP_MILLIS = TimeUnit.MINUTES.toMillis(6);

    private final Script script = Script.strict(Seed.value());

    @AutoClose
    private final CapturedLog lines = new CapturedLog(AutoCompactor.class.getName(), Level.INFO);

    private void found(CompactionPolicy policy, int members) throws Exception {
        script.found(members, host -> {
            host.compaction = policy;
            host.raisesAlarms(false);
        });
    }

    private void pass(long millis) {
        script.run(millis * MILLI);
    }

    /** Puts a key and returns the resulting store revision. */
    private long put() {
        CoreCalls.Write put = script.core.put(script.leader(), "k", "v");
        script.until("a put", put::succeeded);
        return script.published(script.leader()).kv().revision();
    }

    private long compacted() {
        return script.published(script.leader()).kv().compactRevision();
    }

    private List<String> said() {
        List<String> said = new ArrayList<>();
        for (var line : lines.list) {
            StringBuilder text = new StringBuilder(line.getLevel() + " " + line.getFormattedMessage());
            for (var pair : line.getKeyValuePairs())
                text.append(" " + pair.key + "=" + (pair.key.equals("took") ? "…" : pair.value));
            said.add(text.toString());
        }
        return said;
    }

    @Test
    void twoHoursAreKeptFirstAfterTwoHoursAndThenEveryHour() throws Exception {
        found(new CompactionPolicy.Periodic(TimeUnit.HOURS.toNanos(2)), 1);
        List<Long> noted = new ArrayList<>(List.of(1L)); // at the start, then every six minutes
        for (int step = 1; step < 20; step++) {
            pass(STEP_MILLIS - 10_000);
            put();
            pass(10_000);
            noted.add(put());
        }
        assertThat(said()).isEmpty();
        pass(STEP_MILLIS + 1_000);

        assertThat(said())
                .containsExactly(
                        "INFO starting auto periodic compaction revision=1 compact-period=2h0m0s",
                        "INFO completed auto periodic compaction revision=1 compact-period=2h0m0s took=…");
        pass(STEP_MILLIS * 9);
        assertThat(said()).hasSize(2);
        pass(STEP_MILLIS);
        assertThat(said()).hasSize(4);
        assertThat(compacted()).isBetween(noted.get(8), noted.get(10));
        pass(STEP_MILLIS * 10);
        assertThat(said()).hasSize(6);
        assertThat(compacted()).isBetween(noted.get(18), noted.get(19));
        pass(STEP_MILLIS * 10);
        long last = compacted();
        int count = said().size();
        pass(STEP_MILLIS * 20);
        assertThat(said()).as("nothing new to compact").hasSize(count);
        assertThat(compacted()).isEqualTo(last);
    }

    @Test
    void aShortPeriodIsItsOwnInterval() throws Exception {
        found(new CompactionPolicy.Periodic(TimeUnit.SECONDS.toNanos(5)), 1);
        put();
        pass(4_000);
        assertThat(said()).isEmpty();
        long before = put();
        pass(6_000);
        assertThat(compacted()).isBetween(1L, before);
        pass(11_000);
        assertThat(compacted()).isEqualTo(before);
    }

    @Test
    void onlyTheLeaderCompactsAndItsSuccessorGoesOn() throws Exception {
        found(new CompactionPolicy.Periodic(TimeUnit.SECONDS.toNanos(10)), 3);
        put();
        put();
        pass(25_000);
        long compactions =
                said().stream().filter(line -> line.contains("starting")).count();
        assertThat(compactions).as("of three members in two periods").isBetween(1L, 2L);
        script.leader().kill(false);
        script.leader();
        long after = put();
        pass(40_000);

        assertThat(compacted()).isEqualTo(after);
    }

    @Test
    void thousandsOfRevisionsAreLookedAtEveryFiveMinutes() throws Exception {
        found(new CompactionPolicy.Revisions(10), 1);
        long now = 0;
        for (int count = 0; count < 30; count++) now = put();
        pass(TimeUnit.MINUTES.toMillis(5) - 20_000);
        assertThat(said()).isEmpty();
        pass(30_000);

        String retention = " revision=" + (now - 10) + " revision-compaction-retention=10";
        assertThat(said())
                .containsExactly(
                        "INFO starting auto revision compaction" + retention,
                        "INFO completed auto revision compaction" + retention + " took=…");
        pass(TimeUnit.MINUTES.toMillis(11));
        assertThat(said()).hasSize(2);
        assertThat(compacted()).isEqualTo(now - 10);
    }

    @Test
    void fewerRevisionsThanAreKeptAreLeftAlone() throws Exception {
        found(new CompactionPolicy.Revisions(1_000), 1);
        put();
        pass(TimeUnit.MINUTES.toMillis(11));

        assertThat(said()).isEmpty();
    }

    @Test
    void whatIsRefusedIsTriedAgainAfterAStep() throws Exception {
        found(new CompactionPolicy.Periodic(TimeUnit.SECONDS.toNanos(10)), 1);
        put();
        pass(8_000);
        script.core.commit(ApiCalls.raising(AlarmType.CORRUPT, 1));
        pass(4_500);

        String starting = "INFO starting auto periodic compaction revision=1 compact-period=10s";
        String failed = "WARN failed auto periodic compaction revision=1 compact-period=10s retry-interval=1s"
                + " error=etcdserver: corrupt cluster";
        assertThat(said()).startsWith(starting, failed, starting, failed);
    }
}
