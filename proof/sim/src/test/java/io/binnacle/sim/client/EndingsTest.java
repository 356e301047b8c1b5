package io.binnacle.sim.client;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.rpc.Code;
import io.binnacle.rpc.Status;
import io.binnacle.sim.world.Violation;
import io.binnacle.sim.world.World;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class EndingsTest {

    private static void ends(Code code, String text) throws IOException {
        Endings.judge(new World(1, null), Silence.host(), "/etcdserverpb.KV/Put", new Status(code, text));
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
    void aFounderIsNoLearner() {
        assertThatThrownBy(() -> ends(Code.FAILED_PRECONDITION, "etcdserver: rpc not supported for learner"))
                .isInstanceOf(Violation.class);
    }

    @Test
    void whatCanAlwaysBeDoneIsNeverRefused() {
        Status refused = new Status(Code.FAILED_PRECONDITION, "etcdserver: lease already exists");

        assertThatThrownBy(() ->
                        Endings.judge(new World(1, null), Silence.host(), "/etcdserverpb.Lease/LeaseGrant", refused))
                .isInstanceOf(Violation.class);
    }

    @Test
    void aClusterMayLearnOfUsersWhileAnythingIsUnderWay() {
        Status refused = new Status(Code.INVALID_ARGUMENT, "etcdserver: user name is empty");

        assertThatCode(() ->
                        Endings.judge(new World(1, null), Silence.host(), "/etcdserverpb.Lease/LeaseRevoke", refused))
                .doesNotThrowAnyException();
    }
}
