package io.binnacle.member.safety.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Bytes;
import io.binnacle.base.Seed;
import io.binnacle.io.DataLayout;
import io.binnacle.io.Disk;
import io.binnacle.io.DiskFile;
import io.binnacle.io.ForwardingDisk;
import io.binnacle.io.sim.SimDisk;
import io.binnacle.io.sim.SimTime;
import io.binnacle.member.replication.ports.LocalMember;
import io.binnacle.member.replication.ports.SimMember;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Random;
import org.junit.jupiter.api.Test;

class GuardFileTest {

    private final Random random = new Random(Seed.value());
    private final SimDisk disk = new SimDisk(random);
    private final LocalMember member = new SimMember(random, new SimTime()).start(disk, SimMember.setup(1000));

    GuardFileTest() throws Exception {}

    @Test
    void aCopyStaysOneUntilItHasCaughtUpAndKeepsOnlyItsVerdict() throws IOException {
        GuardFile original = new GuardFile(disk, member);
        original.progress(AppliedIndexes.NONE.with(9, 70, 0));
        original.damage("a \"reason\"");
        assertThat(new GuardFile(disk, member).progress().of(9)).isEqualTo(70);

        disk.renewFiles();
        new GuardFile(disk, member).save();
        GuardFile copy = new GuardFile(disk, member);

        assertThat(copy.isStale()).isTrue();
        assertThat(copy.progress()).isEqualTo(AppliedIndexes.NONE);
        assertThat(copy.damage()).isEqualTo("a \"reason\"");
        copy.stale(false);
        copy.save();
        assertThat(new GuardFile(disk, member).isStale()).isFalse();
    }

    @Test
    void aFileThatKnowsMoreOfItsOwnerThanTheLogShowsThatTheLogWasPutBack() throws IOException {
        GuardFile file = new GuardFile(disk, member);
        file.progress(AppliedIndexes.NONE.with(member.id(), 70, 0));
        file.save();

        assertThat(new GuardFile(disk, member).isStale()).isTrue();
    }

    @Test
    void withoutTimesOfCreationARestartIsNoCopy() throws IOException {
        Disk changing = new ForwardingDisk(disk) {
            private long nanos;

            @Override
            public long createdNanos(Path path) {
                return ++nanos;
            }
        };
        new GuardFile(changing, member).damage("a reason");

        assertThat(new GuardFile(changing, member).isStale()).isFalse();
    }

    @Test
    void aFileThatDoesNotParseIsDoubtedAndAnotherMembersIsIgnored() throws IOException {
        write("{\"owner\":");
        assertThat(new GuardFile(disk, member).isStale()).isTrue();

        write("{\"owner\":\"1/2\",\"copy\":true,\"amnesia\":\"a reason\"}");
        assertThat(new GuardFile(disk, member))
                .matches(file -> !file.isStale() && file.amnesia().isEmpty());
    }

    private void write(String json) throws IOException {
        try (DiskFile file =
                disk.open(member.setup().storage().dataDir().resolve(DataLayout.GUARD), Disk.Open.CREATE_OR_TRUNCATE)) {
            file.write(0, Bytes.utf8(json).asByteBuffer());
        }
    }
}
