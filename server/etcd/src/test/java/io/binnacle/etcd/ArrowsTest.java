package io.binnacle.etcd;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.AccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.binnacle.base.SharedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Enforces the allowed dependencies between modules, and the APIs that deterministic modules must not use. */
@Tag("slow")
class ArrowsTest {

    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(
                    location -> !location.asURI().toString().startsWith(ownPlace()) && !location.contains("-tests.jar"))
            .importPackages(
                    "io.binnacle.etcd",
                    "io.binnacle.member",
                    "io.binnacle.jsonapi",
                    "io.binnacle.proxy",
                    "io.binnacle.base.json",
                    "io.binnacle.raft",
                    "io.binnacle.mvcc");

    private static final String MEMBER = "io.binnacle.member.";
    private static final String PEER_PROTOCOL = "member.replication.transport.http";
    private static final String MODULE = "<module>(.+)</module>";
    /** A source's own package, and then those that it imports. */
    private static final Pattern PACKAGE =
            Pattern.compile("(?m)^(?:package|import|import static) ([a-z0-9.]+)(?:;|\\.[A-Z])");

    private static final Pattern NAME = Pattern.compile("`([^`]+)`");

    private static final String[] DETERMINISTIC = {
        "io.binnacle.rpc.flow..",
        "io.binnacle.raft..",
        "io.binnacle.mvcc..",
        "io.binnacle.member.state.commands..",
        "io.binnacle.member.state.slowrequests.."
    };

    /** Sources of time, randomness and ordering that a seed cannot reproduce. */
    private static final DescribedPredicate<JavaAccess<?>> UNREPEATABLE =
            DescribedPredicate.describe("clocks, threads, unseeded chance, parallel streams", access -> {
                AccessTarget target = access.getTarget();
                String owner = target.getOwner().getFullName();
                String name = target.getName();
                return switch (owner) {
                    case "java.lang.System" ->
                        Set.of("nanoTime", "currentTimeMillis", "identityHashCode", "getenv")
                                .contains(name);
                    case "java.time.Instant", "java.time.LocalDateTime", "java.time.ZonedDateTime", "java.time.Clock" ->
                        Set.of("now", "systemUTC", "systemDefaultZone").contains(name);
                    case "java.util.UUID" -> name.equals("randomUUID");
                    case "java.lang.Math" -> name.equals("random");
                    case "java.lang.Thread",
                            "java.util.concurrent.ThreadLocalRandom",
                            "java.security.SecureRandom",
                            "java.util.concurrent.ForkJoinPool",
                            "java.util.concurrent.Executors" -> true;
                    case "java.util.Random", "java.util.SplittableRandom" ->
                        name.equals("<init>") && target.getDescription().endsWith("<init>()>");
                    default ->
                        owner.startsWith("java.util.")
                                && Set.of("parallel", "parallelStream").contains(name);
                };
            });

    @Test
    void thePackagesAreFound() {
        for (String name : List.of("raft.core", "mvcc", "jsonapi", "proxy.grpc", "etcd")) {
            assertThat(CLASSES.containPackage("io.binnacle." + name)).as(name).isTrue();
        }
    }

    @Test
    void noModuleDependsOnAHigherFloorAndOnlyTwoToolsDependOnTheServer() throws IOException {
        Map<String, Set<String>> allowed = Map.of(
                "lib", Set.of("lib"),
                "engine", Set.of("lib", "engine"),
                "server", Set.of("lib", "engine", "server"),
                "tools", Set.of("lib", "engine"),
                "packages", Set.of("lib"),
                "proof", Set.of("lib", "engine", "server", "tools", "proof"));
        Map<String, String> groupOfArtifact = new HashMap<>();
        Map<String, List<String>> uses = new HashMap<>();
        for (String module : inPom(".", MODULE)) {
            List<String> artifacts = inPom(module, "<artifactId>(binnacle-.+)</artifactId>"); // its own comes first
            groupOfArtifact.put(artifacts.getFirst(), module.substring(0, module.indexOf('/')));
            uses.put(artifacts.getFirst(), artifacts.subList(1, artifacts.size()));
        }

        assertThat(groupOfArtifact.values()).hasSameElementsAs(allowed.keySet());
        Set<String> underCli = Set.of("binnacle-etcdctl", "binnacle-etcdutl", "binnacle-member"); // see ADR 0022
        Set<String> underConsole = // see ADR 0025
                Set.of("binnacle-cli", "binnacle-etcdbrctl", "binnacle-embedded", "binnacle-pages");
        uses.forEach((artifact, used) -> assertThat(used.stream()
                        .filter(each ->
                                !(each.equals("binnacle-toolkit") && "tools".equals(groupOfArtifact.get(artifact))))
                        .filter(each -> !(artifact.equals("binnacle-cli") && underCli.contains(each)))
                        .filter(each -> !(artifact.equals("binnacle-console") && underConsole.contains(each)))
                        .map(groupOfArtifact::get))
                .as(artifact)
                .isSubsetOf(allowed.get(groupOfArtifact.get(artifact))));
    }

    private static List<String> inPom(String module, String regex) throws IOException {
        String pom = Files.readString(SharedFolder.repository().resolve(module).resolve("pom.xml"));
        return Pattern.compile(regex)
                .matcher(pom)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void noPackageOfAnyModuleIsInACycle() throws IOException {
        Map<String, Set<String>> uses = new HashMap<>();
        for (String module : inPom(".", MODULE)) {
            Path sources = SharedFolder.repository().resolve(module).resolve("src/main");
            if (!Files.isDirectory(sources)) continue;
            try (Stream<Path> files = Files.walk(sources)) {
                for (Path file :
                        files.filter(each -> each.toString().endsWith(".java")).toList()) {
                    List<String> named = PACKAGE.matcher(Files.readString(file))
                            .results()
                            .map(match -> match.group(1))
                            .distinct()
                            .toList();
                    uses.computeIfAbsent(named.getFirst(), unused -> new HashSet<>())
                            .addAll(named.subList(1, named.size()));
                }
            }
        }
        assertThat(uses.get("io.binnacle.mvcc")).contains("io.binnacle.backend");

        // Takes the packages away from the bottom up. What remains is in a cycle, or stands on one.
        for (int round = uses.size(); round > 0; round--) {
            uses.values().removeIf(used -> Collections.disjoint(used, uses.keySet()));
        }
        assertThat(uses.keySet()).isEmpty();
    }

    @Test
    void theArchitectureListsEveryModule() throws IOException {
        assertThat(firstColumn("module")).containsAll(inPom(".", MODULE));
    }

    @Test
    void theArchitectureListsEveryPackageOfAMember() throws IOException {
        assertThat(firstColumn("package"))
                .containsExactlyInAnyOrderElementsOf(CLASSES.stream()
                        .map(type -> type.getPackageName() + ".")
                        .filter(name -> name.startsWith(MEMBER))
                        .map(name -> name.substring(MEMBER.length()).replaceFirst("\\.$", ""))
                        .distinct()
                        .toList());
    }

    @Test
    void aPackageOfAMemberUsesOnlyThoseInLaterRowsOfTheArchitecture() throws IOException {
        List<String> packages =
                firstColumn("package").stream().map(MEMBER::concat).toList();
        for (int row = 1; row < packages.size(); row++) {
            hold(noClasses()
                    .that()
                    .resideInAPackage(packages.get(row))
                    .should()
                    .dependOnClassesThat(
                            resideInAnyPackage(packages.subList(0, row).toArray(String[]::new))));
        }
    }

    @Test
    void aGroupOfAMemberUsesOnlyTheGroupsBelowIt() throws IOException {
        List<String> groups = firstColumn("package").stream()
                .filter(name -> !name.contains("."))
                .map(name -> "member." + name + "..")
                .toList();
        assertThat(groups).as("the wiring and four groups").hasSize(5);
        for (int row = 1; row < groups.size(); row++) {
            usesNoneOf(groups.get(row), groups.subList(0, row).toArray(String[]::new));
        }
    }

    /** The names in the first column of the table in ARCHITECTURE.md that has this heading. */
    private static List<String> firstColumn(String heading) throws IOException {
        return Files.readAllLines(SharedFolder.repository().resolve("ARCHITECTURE.md")).stream()
                .dropWhile(line -> !line.equals("| " + heading + " | purpose |"))
                .takeWhile(line -> line.startsWith("|"))
                .flatMap(row -> NAME.matcher(row.split("\\|", -1)[1]).results())
                .map(name -> name.group(1))
                .toList();
    }

    @Test
    void commandsKnowNothingAboveTheStore() {
        usesNoneOf("member.state.commands", "etcd..", "wal..", "rpc..", "bolt..", "raft.core..");
    }

    @Test
    void consensusAndItsNeighboursKnowNoNetworkAndNoProcess() {
        usesNoneOf("member.state..", "etcd..", "rpc..");
        for (String name : List.of("transport", "consensus", "ports", "assembly", "startup")) {
            usesNoneOf("member.replication." + name, "etcd..", PEER_PROTOCOL, "rpc..");
        }
    }

    @Test
    void theAgentsAreReachedOnlyThroughTheirPorts() {
        String replication = MEMBER + "replication.";
        hold(noClasses()
                .that()
                .resideOutsideOfPackages(replication + "consensus", replication + "ports", replication + "assembly")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(replication + "(consensus.Consensus|ports.MemberParts)"));
    }

    @Test
    void dutiesTowardTheClusterKnowNoServiceAndNoProcess() {
        usesNoneOf("member.replication.cluster", "etcd..", "wal..", "raft.core..", "bolt..");
    }

    @Test
    void theTransportKnowsNoServiceNoStoreAndNoCore() {
        usesNoneOf(PEER_PROTOCOL, "etcd..", "wal..", "raft.core..", "mvcc..", "backend..", "bolt..");
    }

    @Test
    void servicesKnowNeitherBootNorTheLogNorTheCore() {
        usesNoneOf("member.serving..", "etcd..", PEER_PROTOCOL, "wal..", "raft.core..", "bolt..");
    }

    @Test
    void theGatewayKnowsMessagesAndPortsAlone() {
        usesOnly("jsonapi..", "jsonapi..", "base.json..", "api..", "base..", "rpc");
    }

    @Test
    void jsonKnowsNothingOfTheServer() {
        usesOnly("base.json..", "base.json..", "base..");
    }

    @Test
    void theGrpcProxyKnowsMessagesPortsAndTheClientAlone() {
        usesOnly("proxy.grpc..", "proxy.grpc..", "base.json..", "api..", "base..", "client", "rpc", "rpc.flow");
    }

    @Test
    void nettyIsKnownToBootAndTheTransportAlone() {
        hold(noClasses()
                .that(resideInAPackage("io.binnacle.."))
                .and()
                .resideOutsideOfPackages("io.binnacle.etcd..", "io.binnacle.rpc.netty..")
                .should()
                .dependOnClassesThat(resideInAnyPackage("io.netty..", "io.binnacle.rpc.netty..")));
    }

    @Test
    void openTelemetryIsKnownToTracingAloneAndTracingToBootAlone() {
        hold(noClasses()
                .that()
                .resideOutsideOfPackage("io.binnacle.etcd.tracing..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.opentelemetry..")));
        hold(noClasses()
                .that()
                .resideOutsideOfPackages("io.binnacle.etcd.tracing..", "io.binnacle.etcd..")
                .should()
                .dependOnClassesThat(resideInAPackage("io.binnacle.etcd.tracing..")));
    }

    @Test
    void raftAndStorageNeverMeet() {
        usesNoneOf("raft..", "wal..", "bolt..", "backend..", "mvcc..", "io..", "member..", "rpc..");
        usesNoneOf("mvcc..", "raft..", "wal..", "bolt..", "member..", "rpc..");
    }

    @Test
    void whatMustBeRepeatableReadsNoClockStartsNoThreadAndDrawsNoChanceOfItsOwn() {
        hold(noClasses().that().resideInAnyPackage(DETERMINISTIC).should().accessTargetWhere(UNREPEATABLE));
    }

    @Test
    void whatMustBeRepeatableHasNoTablesInTheOrderOfIdentity() {
        hold(noClasses()
                .that()
                .resideInAnyPackage(DETERMINISTIC)
                .should()
                .dependOnClassesThat(DescribedPredicate.describe(
                        "are identity hash tables",
                        type -> Set.of("java.util.IdentityHashMap", "java.util.WeakHashMap")
                                .contains(type.getFullName()))));
    }

    /** The location this class was loaded from, that is, the test classes, which may depend on anything. */
    private static String ownPlace() {
        return ArrowsTest.class
                .getProtectionDomain()
                .getCodeSource()
                .getLocation()
                .toString();
    }

    private static void usesNoneOf(String user, String... forbidden) {
        hold(noClasses().that(ours(user)).should().dependOnClassesThat(ours(forbidden)));
    }

    /** Restricts only the use of our own packages. */
    private static void usesOnly(String user, String... allowed) {
        var others = resideInAPackage("io.binnacle..").and(DescribedPredicate.not(ours(allowed)));
        hold(noClasses().that(ours(user)).should().dependOnClassesThat(others));
    }

    /** Takes names below {@code io.binnacle}. Two dots at the end include the subpackages. */
    private static DescribedPredicate<JavaClass> ours(String... packages) {
        return resideInAnyPackage(
                Stream.of(packages).map("io.binnacle."::concat).toArray(String[]::new));
    }

    private static void hold(ArchRule rule) {
        rule.check(CLASSES);
    }
}
