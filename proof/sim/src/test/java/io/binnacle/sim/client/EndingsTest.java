package io.binnacle.sim.client;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.base.Code;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.Host;
import io.binnacle.sim.world.Life;
import io.binnacle.sim.world.LifeWatcher;
import io.binnacle.sim.world.PeerNet;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EndingsTest {

    private static void ends(Code code, String text) {
        ends("KV/Put", code, text);
    }

    /** Judges the status from a host that has never run a process. */
    private static void ends(String method, Code code, String text) {
        World world = new World(1, null);
        LifeWatcher nobody = new LifeWatcher() {
            @Override
            public void notStarted(Host host, Exception why) {}

            @Override
            public void died(Life life, Throwable why) {}
        };
        Host host = new Host(world, 1, new PeerNet(world, nobody), nobody);
        Endings.judge(world, host, "/etcdserverpb." + method, new Status(code, text));
    }

    @ParameterizedTest
    @EnumSource(
            value = Code.class,
            names = {"INTERNAL", "DATA_LOSS", "UNIMPLEMENTED", "PERMISSION_DENIED", "UNAUTHENTICATED"})
    void whatNobodyAskedForIsAMembersFault(Code code) {
        assertThatThrownBy(() -> ends(code, "etcdserver: request timed out"))
                .isInstanceOf(Violation.class)
                .hasMessageContaining(code.name());
    }

    @Test
    void anUnknownErrorMustBeOneOfThoseThatPass() {
        assertThatThrownBy(() -> ends(Code.UNKNOWN, "something broke")).isInstanceOf(Violation.class);
    }

    @Test
    void aSnapshotMayGiveWayToTheQuotaButMustBeReadable() {
        String crowdedOut = "the transfer was too slow: the pages that it held would have filled the quota";
        assertThatCode(() -> ends("Maintenance/Snapshot", Code.UNKNOWN, "reading the database: " + crowdedOut))
                .doesNotThrowAnyException();
        assertThatThrownBy(() -> ends("Maintenance/Snapshot", Code.UNKNOWN, "reading the database: closed"))
                .isInstanceOf(Violation.class);
    }

    @Test
    void aFounderIsNoLearner() {
        assertThatThrownBy(() -> ends(Code.FAILED_PRECONDITION, "etcdserver: rpc not supported for learner"))
                .isInstanceOf(Violation.class);
    }

    @Test
    void whatCanAlwaysBeDoneIsNeverRefused() {
        assertThatThrownBy(() -> ends("Lease/LeaseKeepAlive", Code.NOT_FOUND, "etcdserver: requested lease not found"))
                .isInstanceOf(Violation.class);
    }

    @Test
    void aClusterMayLearnOfUsersWhileAnythingIsUnderWay() {
        assertThatCode(() -> ends("Lease/LeaseRevoke", Code.INVALID_ARGUMENT, "etcdserver: user name is empty"))
                .doesNotThrowAnyException();
    }
}
