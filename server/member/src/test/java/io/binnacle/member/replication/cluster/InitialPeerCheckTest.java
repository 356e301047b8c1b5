package io.binnacle.member.replication.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.member.state.commands.SemVer;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InitialPeerCheckTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
        3.4.37, false, false, 1, false, upgrade it to 3.5.33
        3.5.4,  false, false, 1, false, its snapshots
        3.5.5,  false, false, 1, false, safe
        3.5.21, true,  false, 1, false, authentication
        3.6.4,  true,  false, 1, false, upgrade it to 3.6.14
        3.6.13, false, true,  1, false, disarm
        3.5.33, true,  true,  1, false, safe
        3.5.33, false, false, 2, false, --max-learners
        3.5.33, false, false, 1, true,  --enable-v2
        3.6.14, true,  true,  2, true,  safe
        """)
    void aPeerIsRefusedOnlyWhereStateCouldDiverge(
            String peer, boolean users, boolean alarm, int learners, boolean v2, String expected) {
        var local = new InitialPeerCheck.Local(users, alarm, learners, v2, false);
        String danger = InitialPeerCheck.danger(Objects.requireNonNull(SemVer.parse(peer)), local);
        assertThat(danger == null ? "safe" : danger).contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"3.4.37, 1, true", "3.5.0, 1, false", "3.5.21, 1, false", "3.5.21, 2, true", "3.6.5, 2, false"})
    void aStandbyJoinsEveryPatchOf35AndLater(String peer, int learners, boolean refused) {
        var local = new InitialPeerCheck.Local(true, true, learners, false, true);
        String danger = InitialPeerCheck.danger(Objects.requireNonNull(SemVer.parse(peer)), local);
        assertThat(danger != null).isEqualTo(refused);
    }
}
