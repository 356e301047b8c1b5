package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.cases.ToolCases;
import io.binnacle.prove.process.RealEtcd;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Replays all recorded tool runs, as {@code bin/prove tools} does. */
final class ToolCasesIT {
    @Test
    void ourToolsOnOurServerDoAsRecorded() {
        Needs.fullRun();
        Map<String, String> differences =
                ToolCases.oursInside(Needs.ourServer(), Needs.shared()).run(_ -> true, System.out::println);

        assertThat(differences).isEmpty();
    }

    @Test
    void ourToolsOnRealEtcdDoAsRecorded() {
        Needs.fullRun();
        RealEtcd etcd = Needs.etcd37();

        Map<String, String> differences =
                ToolCases.ours(etcd.server(), Needs.shared()).run(_ -> true, System.out::println);

        assertThat(differences).isEmpty();
    }

    @Test
    void realToolsOnRealEtcdDoAsRecorded() {
        Needs.proofOfTheProof();
        RealEtcd etcd = Needs.etcd37();

        Map<String, String> differences =
                ToolCases.real(etcd, etcd.server(), Needs.shared()).run(_ -> true, System.out::println);

        assertThat(differences).isEmpty();
    }
}
