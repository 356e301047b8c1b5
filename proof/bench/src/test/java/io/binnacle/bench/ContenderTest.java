package io.binnacle.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Release;
import org.junit.jupiter.api.Test;

class ContenderTest {

    private static final Contender OURS = Contender.of(
            "bin/etcd", "etcd Version: 3.7.4\nGit SHA: Binnacle " + new Release("0.1.0", "4257071") + "\n");

    @Test
    void serversThatReportTheSameVersionAreNamedApart() {
        Contender etcd = Contender.of("server", "etcd Version: 3.7.4\nGit SHA: 5e7fd0de\n");

        assertThat(OURS.apartFrom(etcd, "A")).hasToString("Binnacle: `bin/etcd` (4257071)");
        assertThat(etcd.apartFrom(OURS, "B")).hasToString("etcd: `server` (3.7.4)");
    }

    @Test
    void twoServersOfOneKindAreNamedByTheirSides() {
        assertThat(OURS.apartFrom(OURS, "B").name()).isEqualTo("Binnacle B");
    }
}
