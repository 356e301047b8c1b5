package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.api.etcdserverpb.AlarmRequest;
import io.binnacle.api.etcdserverpb.AlarmType;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Entries that change nothing, such as alarm queries, count like any other entry. */
class AlarmListTest {

    private static final int QUESTIONS = 60;

    @Test
    void questionsForTheAlarmsMoveTheIndexOfTheDatabaseThatASnapshotNeeds() throws Exception {
        SimDisk disk = SimMember.emptyDisk();
        SimTime time = new SimTime();
        Random random = new Random(2);
        SimMember life = new SimMember(random, time);
        LocalMember member = life.start(disk, SimMember.setup(25));
        for (int asked = 0; asked < QUESTIONS; asked++) life.alarm(AlarmRequest.AlarmAction.GET, 0, AlarmType.NONE);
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
