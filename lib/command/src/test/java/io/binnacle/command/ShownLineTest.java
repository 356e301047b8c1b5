package io.binnacle.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Passwords on a command line are redacted, and everything else stays in place. */
class ShownLineTest {

    @Test
    void aPasswordIsHiddenHoweverItIsGiven() {
        assertThat(ShownLine.of(List.of(
                        "etcd",
                        "--name=m1",
                        "--discovery-password=abc",
                        "-discovery-password",
                        "abc",
                        "--discovery-password",
                        "-abc",
                        "--pre-vote",
                        "--discovery-user=root:abc",
                        "--discovery-user",
                        "root",
                        "x")))
                .containsExactly(
                        "etcd",
                        "--name=m1",
                        "--discovery-password=***",
                        "-discovery-password",
                        "***",
                        "--discovery-password",
                        "***",
                        "--pre-vote",
                        "--discovery-user=root:***",
                        "--discovery-user",
                        "root",
                        "x");
    }

    @Test
    void theUserOfAUrlIsShownAndItsPasswordIsNot() {
        assertThat(ShownLine.of(List.of(
                        "--discovery-endpoints=http://a:b@h:1,https://c:d:e@i:2/x,http://j:3",
                        "--endpoints",
                        "http://a:b@h:1",
                        "--initial-cluster=m1=http://h:1,m2=http://i:2")))
                .containsExactly(
                        "--discovery-endpoints=http://a:***@h:1,https://c:***@i:2/x,http://j:3",
                        "--endpoints",
                        "http://a:***@h:1",
                        "--initial-cluster=m1=http://h:1,m2=http://i:2");
    }

    @Test
    void variablesAreJudgedByTheirNames() {
        assertThat(ShownLine.value("ETCD_ROOT_PASSWORD", "abc")).isEqualTo("***");
        assertThat(ShownLine.value("ETCD_CLIENT_SECRET", "abc")).isEqualTo("***");
        assertThat(ShownLine.value("ETCD_DISCOVERY_PASSWORD", "")).isEmpty();
        assertThat(ShownLine.value("ETCD_INITIAL_CLUSTER_TOKEN", "etcd-cluster"))
                .isEqualTo("etcd-cluster");
    }

    @Test
    void aCommandThatPrintsKeysIsHidden() {
        assertThat(ShownLine.of(
                        List.of("--encryption-key-command", "echo k", "--source-encryption-key-command=echo k")))
                .containsExactly("--encryption-key-command", "***", "--source-encryption-key-command=***");
    }
}
