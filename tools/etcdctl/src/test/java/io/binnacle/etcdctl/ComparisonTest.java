package io.binnacle.etcdctl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.api.etcdserverpb.Compare;
import io.binnacle.command.CommandFailure;
import io.binnacle.command.Output;
import java.io.OutputStream;
import org.junit.jupiter.api.Test;

final class ComparisonTest {
    private static Compare parse(String line) throws CommandFailure {
        return Comparison.parse(line, new Output(OutputStream.nullOutputStream()));
    }

    @Test
    void aLeaseIsGivenInHexAsLeaseGrantPrintsIt() throws CommandFailure {
        Compare compare = parse("lease(\"a\") != \"0000000000000abc\"");

        assertThat(compare.getTarget()).isEqualTo(Compare.CompareTarget.LEASE);
        assertThat(compare.getResult()).isEqualTo(Compare.CompareResult.NOT_EQUAL);
        assertThat(compare.getLease()).isEqualTo(0xabc);
    }

    @Test
    void aLeaseThatIsNoNumberIsRefused() {
        assertThatThrownBy(() -> parse("lease(\"a\") = \"mine\""))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining("invalid txn compare request");
    }
}
