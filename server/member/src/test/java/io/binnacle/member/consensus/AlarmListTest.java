package io.binnacle.member.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.kv.RaftRequest.Kind;
import io.binnacle.base.Bytes;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.apply.Identity;
import io.binnacle.member.apply.Outcome;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Entries that change nothing, such as alarm queries, count like any other entry. */
class AlarmListTest {

    private static final int QUESTIONS = 60;

    @Test
    void questionsForTheAlarmsMoveTheIndexOfTheDatabaseThatASnapshotNeeds() throws Exception {
        SimDisk disk = new SimDisk(new Random(1));
        disk.createDirectories(Path.of("/d"));
        disk.syncDirectory(Path.of("/"));
        SimTime time = new SimTime();
        Random random = new Random(2);
        SimMember life = new SimMember(random, time);
        LocalMember member = life.start(disk, SimMember.setup(25));
        Bytes question = Bytes.of(AlarmRequest.newBuilder()
                .setAction(AlarmRequest.AlarmAction.GET)
                .build()
                .toByteArray());
        List<Outcome> outcomes = new ArrayList<>();
        for (int asked = 1; asked <= QUESTIONS; asked++) {
            int wanted = asked;
            member.proposals().propose(Kind.ALARM, question, Identity.NONE, outcomes::add);
            life.run(() -> outcomes.size() == wanted);
        }
        assertThat(outcomes).allSatisfy(outcome -> assertThat(outcome).isInstanceOf(Outcome.Done.class));
        long applied = member.published().appliedIndex();
        life.run(() -> snapshots(disk) >= 2);
        assertThat(member.database().backend().consistentIndex()).isGreaterThan(applied - 25);

        disk.powerLoss(random);
        LocalMember again = new SimMember(random, time).start(disk, SimMember.setup(25));

        assertThat(again.published().appliedIndex()).isGreaterThanOrEqualTo(applied);
        assertThat(again.published().alarms().raised()).isEmpty();
    }

    private static long snapshots(SimDisk disk) {
        try {
            return disk.list(Path.of("/d/data/member/snap")).stream()
                    .filter(name -> name.endsWith(".snap"))
                    .count();
        } catch (java.io.IOException failed) {
            throw new java.io.UncheckedIOException(failed);
        }
    }
}
