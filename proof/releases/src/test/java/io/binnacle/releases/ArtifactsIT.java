package io.binnacle.releases;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A build that names an artifact of a release still finds it. */
class ArtifactsIT {
    private static final Path ROOT = Path.of("../..");
    private static final Map<String, Path> POMS = new TreeMap<>();

    /** Also leaves today's artifacts in {@code target}, from where a release records them. */
    @BeforeAll
    static void list() throws IOException {
        POMS.put("binnacle", ROOT.resolve("pom.xml"));
        for (String module : all(ROOT.resolve("pom.xml"), "<module>(.+)</module>")) {
            Path pom = ROOT.resolve(module.endsWith(".xml") ? module : module + "/pom.xml");
            POMS.put(all(pom, "\n  <artifactId>(.+)</artifactId>").getFirst(), pom);
        }
        Files.write(Path.of("target/artifacts.txt"), POMS.keySet());
    }

    private static List<String> all(Path pom, String regex) throws IOException {
        return Pattern.compile(regex)
                .matcher(Files.readString(pom))
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @ParameterizedTest
    @MethodSource(Releases.ALL)
    void everyArtifactOfAReleaseIsBuiltOrRelocated(Path release) throws IOException {
        assertThat(Files.readAllLines(release.resolve("artifacts.txt")))
                .isNotEmpty()
                .isSubsetOf(POMS.keySet());
    }

    /** Maven follows no relocation within one build, so this is a build of its own, as a user's is. */
    @Test
    void aFormerNameResolvesToTheJarOfItsSuccessor(@TempDir Path temp) throws Exception {
        String version =
                all(ROOT.resolve("pom.xml"), "<revision>(.+)</revision>").getFirst();
        Path repository = temp.resolve("repository");
        StringBuilder dependencies = new StringBuilder();
        List<String> jars = new ArrayList<>();
        for (Map.Entry<String, Path> former : POMS.entrySet()) {
            for (String successor : all(former.getValue(), "<relocation>\\s*<artifactId>(.+)</artifactId>")) {
                install(repository, former.getKey(), version, "pom");
                install(repository, successor, version, "pom");
                jars.add(install(repository, successor, version, "jar").toString());
                dependencies.append(dependency(former.getKey(), version));
            }
        }

        assertThat(resolve(temp, repository, dependencies.toString()).split(":", -1))
                .containsExactlyElementsOf(jars);
    }

    private static String dependency(String artifact, String version) {
        return """
            <dependency>
              <groupId>io.binnacle</groupId><artifactId>%s</artifactId><version>%s</version>
              <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
            </dependency>
            """.formatted(artifact, version);
    }

    private static String userPom(String dependencies, URI central) {
        return """
            <project>
              <modelVersion>4.0.0</modelVersion>
              <groupId>user</groupId><artifactId>user</artifactId><version>1</version>
              <dependencies>%1$s</dependencies>
              <repositories><repository><id>central</id><url>%2$s</url></repository></repositories>
              <pluginRepositories><pluginRepository><id>central</id><url>%2$s</url></pluginRepository></pluginRepositories>
            </project>
            """.formatted(dependencies, central);
    }

    private static Path install(Path repository, String artifact, String version, String type) throws IOException {
        String name = artifact + "-" + version + "." + type;
        Path pom = Objects.requireNonNull(POMS.get(artifact), artifact);
        Path folder = Files.createDirectories(repository.resolve("io/binnacle", artifact, version));
        return Files.copy(pom.resolveSibling("target/" + name), folder.resolve(name));
    }

    /** The class path of the dependencies. Maven is offline, and copies its plugin from this build's downloads. */
    private static String resolve(Path temp, Path repository, String dependencies) throws Exception {
        String downloaded = System.getProperty("downloaded", System.getProperty("user.home") + "/.m2/repository");
        Files.writeString(
                temp.resolve("pom.xml"),
                userPom(dependencies, Path.of(downloaded).toUri()));
        Files.writeString(temp.resolve("settings.xml"), "<settings/>");
        String plugin = all(ROOT.resolve("pom.xml"), "maven-dependency-plugin</artifactId>\\s*<version>(.+)</version>")
                .getFirst();
        ProcessBuilder command = new ProcessBuilder(
                System.getProperty("mvn", "mvn"),
                "--batch-mode",
                "--quiet",
                "--offline",
                "--settings=settings.xml",
                "--global-settings=settings.xml",
                "-Daether.offline.protocols=file",
                "-Dmaven.repo.local=" + repository,
                "-Dmdep.outputFile=classpath",
                "org.apache.maven.plugins:maven-dependency-plugin:" + plugin + ":build-classpath");
        command.environment().put("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
        Path log = temp.resolve("log");
        Process maven = command.directory(temp.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start();
        try {
            assertThat(maven.waitFor(5, TimeUnit.MINUTES)).as("Maven ends").isTrue();
            assertThat(maven.exitValue()).as("%s", Files.readString(log)).isZero();
        } finally {
            maven.destroyForcibly();
        }
        return Files.readString(temp.resolve("classpath"));
    }
}
