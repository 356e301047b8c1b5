package io.binnacle.etcd;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.binnacle.base.Ports;
import io.binnacle.proxy.tcp.GatewayCommand;
import io.binnacle.server.boot.EmbeddedMember;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No thread of a member or a proxy dies without a report. */
@Timeout(120)
@Tag("slow")
class ThreadRuleTest {

    private static final JavaClasses CLASSES = ArchConfiguration.withThreadLocalScope(configuration -> {
        configuration.setResolveMissingDependenciesFromClassPath(false); // names are enough, and much faster
        return new ClassFileImporter()
                .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                .withImportOption(location -> !location.contains("-tests.jar")
                        && !location.contains("binnacle-api")
                        && !location.contains("/lib/api/"))
                .importPackages("io.binnacle");
    });

    /** These hand every failure to their owner by other means, and each has its own test of that. */
    private static final String SELF_REPORTING =
            "AgentThread|ThreadReadAhead|VirtualThreadOffload|OrderedTasks|RpcLoops|client.Alarm";

    private static boolean makesThreads(JavaAccess<?> access) {
        String name = access.getName();
        return switch (access.getTargetOwner().getSimpleName()) {
            case "Thread" -> name.matches("<init>|ofPlatform|ofVirtual|startVirtualThread");
            case "CompletableFuture" -> name.endsWith("Async");
            case "Executors",
                    "ForkJoinPool",
                    "ThreadPoolExecutor",
                    "ScheduledThreadPoolExecutor",
                    "DefaultThreadFactory" -> true;
            default -> access.getTargetOwner().getName().equals("java.util.Timer");
        };
    }

    @Test
    void everyThreadIsMadeWithAReport() {
        noClasses()
                .that()
                .haveNameNotMatching(".*[.](base.Threads|" + SELF_REPORTING + ")")
                .and()
                // only in the tools, where the JVM's report on stderr is enough
                .haveNameNotMatching(".*[.]client[.](TrainingServer|etcd.ClientConfig|status.Survey)")
                .should()
                .accessTargetWhere(DescribedPredicate.describe("makes threads", ThreadRuleTest::makesThreads))
                .check(CLASSES);
    }

    @Test
    void onlyMainSetsTheDefaultHandler() {
        assertThat(CLASSES.stream()
                        .flatMap(type -> type.getMethodCallsFromSelf().stream())
                        .filter(call -> call.getName().equals("setDefaultUncaughtExceptionHandler"))
                        .map(call -> call.getOriginOwner().getSimpleName() + "."
                                + call.getOrigin().getName()))
                .containsExactly("Etcd.main");
    }

    @Test
    void anEmbeddedMemberWhoseStartDiesFailsItsReadiness(@TempDir Path directory) throws Exception {
        try (ThreadDeaths deaths = new ThreadDeaths("usher");
                EmbeddedMember member = MemberUnderTest.begin(directory, 0, 0)) {
            assertThatThrownBy(() -> member.ready().get()).hasMessageContaining(ThreadDeaths.FAULT);
            assertThat(deaths.reported()).hasMessage(ThreadDeaths.FAULT);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"client", "probe"})
    void theGatewayReportsADeadThreadAndLeavesNoClientWaiting(String thread) throws Exception {
        int port = Ports.reserve();
        List<String> line = List.of(
                "gateway",
                "start",
                "--listen-addr=127.0.0.1:" + port,
                "--endpoints=127.0.0.1:" + Ports.reserve(),
                "--retry-delay=20ms");
        CountDownLatch ready = new CountDownLatch(1);
        Thread gateway =
                Thread.ofVirtual().start(() -> new GatewayCommand(System.out, System.err, ready::countDown).run(line));
        ready.await();
        try (ThreadDeaths deaths = new ThreadDeaths(thread);
                Socket client = new Socket(InetAddress.getLoopbackAddress(), port)) {
            client.setSoTimeout(60_000);
            assertThat(client.getInputStream().read()).isEqualTo(-1);
            assertThat(deaths.reported()).hasMessage(ThreadDeaths.FAULT);
        } finally {
            gateway.interrupt();
            gateway.join();
        }
    }
}
