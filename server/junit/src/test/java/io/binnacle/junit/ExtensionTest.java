package io.binnacle.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.embedded.EtcdCluster;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.testkit.engine.EngineTestKit;

/** Runs small test classes as a user would write them, and looks at the clusters they were given. */
@Timeout(300)
class ExtensionTest {

    private static final List<EtcdCluster> SEEN = new CopyOnWriteArrayList<>();

    private static List<Throwable> failuresOf(Class<?>... tests) {
        SEEN.clear();
        List<Throwable> failures = EngineTestKit.engine("junit-jupiter")
                .selectors(DiscoverySelectors.selectClasses(tests).toArray(DiscoverySelector[]::new))
                .configurationParameter("junit.jupiter.execution.parallel.enabled", "true")
                .configurationParameter("junit.jupiter.execution.parallel.config.executor-service", "fork_join_pool")
                .execute()
                .allEvents()
                .failed()
                .map(event -> event.getRequiredPayload(TestExecutionResult.class)
                        .getThrowable()
                        .orElseThrow())
                .toList();
        for (EtcdCluster cluster : SEEN) assertThatThrownBy(cluster::start).hasMessage("the cluster is closed");
        return failures;
    }

    @WithEtcd
    static class Annotated {
        @InjectEtcd
        static @Nullable EtcdCluster shared;

        @InjectEtcd
        private @Nullable EtcdCluster field;

        Annotated(EtcdCluster etcd) {
            SEEN.add(etcd);
        }

        @BeforeAll
        static void all(EtcdCluster etcd) {
            assertThat(etcd).isSameAs(shared);
        }

        @BeforeEach
        void each(EtcdCluster etcd) {
            assertThat(etcd).isSameAs(field);
        }

        @RepeatedTest(2)
        void findsItsMemberRunning(EtcdCluster etcd) {
            SEEN.add(etcd);
            etcd.leader().kill();
        }

        @Nested
        class Inner {
            @Test
            void shares(EtcdCluster etcd) {
                SEEN.add(etcd);
            }
        }
    }

    @Test
    void theAnnotationGivesOneClusterToFieldsAndParametersAndResetsIt() {
        assertThat(failuresOf(Annotated.class)).isEmpty();
        assertThat(SEEN).hasSize(6).containsOnly(SEEN.getFirst());
    }

    @WithEtcd(additionalArgs = "--name=outer")
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class TwoClusters {
        @InjectEtcd
        @Nullable
        EtcdCluster outer;

        TwoClusters(EtcdCluster etcd) {
            SEEN.add(etcd);
        }

        @BeforeAll
        void all() {
            assertThat(outer).isSameAs(SEEN.getFirst());
        }

        @Nested
        @WithEtcd(additionalArgs = "--name=inner")
        class Inner {
            @Test
            void hasItsOwn(EtcdCluster etcd) {
                SEEN.add(etcd);
                assertThat(outer).isSameAs(SEEN.getFirst());
            }
        }
    }

    @Test
    void aNestedClassCanHaveItsOwnCluster() {
        assertThat(failuresOf(TwoClusters.class)).isEmpty();
        assertThat(SEEN).extracting(etcd -> etcd.members().getFirst().name()).containsExactly("outer", "inner");
    }

    static class PerTest {
        @RegisterExtension
        final EtcdClusterExtension etcd = EtcdClusterExtension.builder().build();

        @RepeatedTest(2)
        void records() {
            SEEN.add(etcd.cluster());
        }
    }

    @Test
    void anInstanceFieldGivesEachTestItsOwnCluster() {
        assertThat(failuresOf(PerTest.class)).isEmpty();
        assertThat(SEEN).hasSize(2).doesNotHaveDuplicates();
    }

    static class AsInJetcd {
        @RegisterExtension
        static final EtcdClusterExtension ETCD = EtcdClusterExtension.builder()
                .withClusterName("mine")
                .withPrefix("p")
                .withImage("etcd")
                .withUser("1")
                .withMountDirectory(true)
                .withAdditionalArgs(List.of("--name", "kept"))
                .build();

        @RepeatedTest(2)
        void leavesAFault() {
            SEEN.add(ETCD.cluster());
            ETCD.cluster().leader().kill();
        }
    }

    @Test
    void aStaticFieldSharesItsClusterAndDoesNotResetIt() {
        assertThat(failuresOf(AsInJetcd.class)).singleElement().asString().contains("kept (stopped)");
        assertThat(SEEN).hasSize(2).containsOnly(SEEN.getFirst());
        assertThatThrownBy(AsInJetcd.ETCD::clientEndpoints).hasMessageContaining("@RegisterExtension");
    }

    @WithEtcd(shared = true)
    static class OneOfTheRun {
        @Test
        void records(EtcdCluster etcd) {
            SEEN.add(etcd);
        }
    }

    static class AnotherOfTheRun extends OneOfTheRun {}

    @WithEtcd(shared = true, additionalArgs = "--name=other")
    static class WithOtherSettings extends OneOfTheRun {}

    @Test
    void classesWithEqualSharedAnnotationsGetOneCluster() {
        assertThat(failuresOf(OneOfTheRun.class, AnotherOfTheRun.class, WithOtherSettings.class))
                .isEmpty();
        assertThat(SEEN).hasSize(3);
        assertThat(SEEN.stream().distinct())
                .extracting(etcd -> etcd.members().getFirst().name())
                .containsExactlyInAnyOrder("etcd0", "other");
    }

    static class Base {
        private static final AtomicInteger RUNNING = new AtomicInteger();

        @RegisterExtension
        static final EtcdClusterExtension ETCD = EtcdClusterExtension.builder()
                .withShared(true)
                .withResetBeforeEach(true)
                .build();

        @RepeatedTest(4)
        @Execution(ExecutionMode.CONCURRENT)
        void hasTheClusterToItself() {
            assertThat(RUNNING.incrementAndGet()).isOne();
            SEEN.add(ETCD.cluster());
            ETCD.cluster().leader().kill();
            RUNNING.decrementAndGet();
        }
    }

    static class Derived extends Base {}

    @Test
    void aSharedExtensionOutlastsAClassAndParallelTestsTakeTurns() {
        assertThat(failuresOf(Base.class, Derived.class)).isEmpty();
        assertThat(SEEN).hasSize(8).containsOnly(SEEN.getFirst());
    }

    @WithEtcd
    @TestInstance(TestInstance.Lifecycle.PER_CLASS)
    static class OneInstance {
        @InjectEtcd
        static @Nullable EtcdCluster etcd;

        OneInstance() {
            SEEN.add(Objects.requireNonNull(etcd));
        }

        @Test
        void runs() {}
    }

    @Test
    void staticFieldsAreSetBeforeAnInstanceForTheWholeClassIsMade() {
        assertThat(failuresOf(OneInstance.class)).isEmpty();
        assertThat(SEEN).hasSize(1);
    }

    @WithEtcd
    static class WrongField {
        @InjectEtcd
        String endpoint = "";

        @Test
        void neverRuns() {}
    }

    @Test
    void aFieldOfAnotherTypeIsNamed() {
        assertThat(failuresOf(WrongField.class)).singleElement().asString().contains("WrongField.endpoint");
    }
}
