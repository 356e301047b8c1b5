package io.binnacle.member.replication.ports;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Reads during shutdown must not keep a member from stopping. */
class ClosedMemberTest {

    @Test
    void aReadThatComesAfterTheEndIsRefusedInsteadOfWaitingForANewerState() throws Exception {
        SimMember life = new SimMember();
        LocalMember member = life.start();

        life.endAgents(); // their final turns may take a long time
        assertRefused(member);
        member.close();
        assertRefused(member);
    }

    private static void assertRefused(LocalMember member) {
        assertTimeoutPreemptively(
                Duration.ofSeconds(20),
                () -> assertThatThrownBy(() -> member.database().hash(0))
                        .isInstanceOf(MemberClosed.class)
                        .hasMessage("the member is closed"));
    }
}
