package io.binnacle.lint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/**
 * Every test is run by {@code mvn verify -Dtest.all} or by a part of {@code .ci/run --all}. There are only two ways not
 * to run: a gate such as {@code LongTest}, which names its part, and {@code Skip.absent}, which fails in CI.
 */
class GatesTest {

    private static final Path ROOT = Path.of("../..");
    private static final Pattern TEST = Pattern.compile("(?m)^ *@(Test|ParameterizedTest|RepeatedTest|TestFactory)\\b");
    private static final Pattern GATE = Pattern.compile("(?m)^(public )?@interface \\w+Test\\b");
    private static final Pattern OTHER_WAY = Pattern.compile("(?m)(^import (static"
            + " )?|@)org\\.[\\w.]*\\.(Disabled|Assumptions|condition|ExecutionCondition|TestAbortedException)\\b|^"
            + " *@[\\w.]*Tag\\((?!\"slow\"\\))");
    private static final Pattern COVERS = Pattern.compile("(?m)^(?:# )?@Covers\\([^)]*?paths = ([^)]*)\\)");
    private static final Pattern QUOTED = Pattern.compile("\"([^\"]*)\"");
    private static final Pattern QUICK_PROFILE = Pattern.compile("(?s)<name>!test\\.all</name>.*?</profile>");

    private static List<Path> files = List.of();
    /** The texts of the test sources. */
    private static final Map<Path, String> SOURCES = new TreeMap<>();

    @BeforeAll
    static void read() throws IOException {
        files = RepositoryFiles.files(ROOT).stream().map(ROOT::relativize).toList();
        for (Path file : files) {
            if (file.toString().matches("(?!samples/).*/src/test/java/.*\\.java")) SOURCES.put(file, text(file));
        }
    }

    @Test
    void nothingButAGateOrSkipKeepsATestFromRunning() throws IOException {
        assertThat(matching(OTHER_WAY))
                .filteredOn(file -> !matching(GATE).contains(file))
                .extracting(GatesTest::name)
                .containsExactly("Skip");
        for (Path pom : files) {
            if (!pom.endsWith("pom.xml")) continue;
            assertThat(QUICK_PROFILE.matcher(text(pom)).replaceFirst(""))
                    .as("%s", pom)
                    .doesNotContainPattern("<(groups|excludedGroups|skipTests|skipITs)>|(in|ex)cludesFile>")
                    .doesNotContainPattern("<(in|ex)clude>.*[a-z*](Test|IT)\\b");
        }
    }

    @Test
    void ciRunsTheTestsThatAQuickBuildLeavesOut() throws IOException {
        assertThat(text(Path.of(".ci/run"))).containsPattern("mvn .* verify -Dtest\\.all");
        assertThat(text(Path.of(".github/workflows/verify.yml"))).contains(".ci/run --clone");
    }

    @Test
    void everyGateNamesAPartThatRunsAllItsTests() throws IOException {
        List<String[]> parts = rows(".ci/parts", " +");
        assertThat(matching(GATE)).isNotEmpty();
        for (Path gate : matching(GATE)) {
            String part = name(gate).replaceFirst("Test$", "").toLowerCase(Locale.ROOT);
            assertThat(text(gate))
                    .contains("@Tag(\"" + part + "\")", "@Disabled(\"left to .ci/run --all " + part + "\")");
            StringBuilder commands = new StringBuilder();
            for (String[] row : parts) {
                if (row[0].equals(part)) commands.append(String.join(" ", row)).append('\n');
                if (row[0].equals(part) && row.length == 2) commands.append(text(Path.of(row[1])));
            }
            assertThat(commands).as(part).containsPattern("(?m)bin/test.* --part " + part + "( \\$tests)?$");
        }
    }

    @Test
    void mavenFindsEveryClassThatHasTests() throws IOException {
        for (Path file : matching(TEST)) {
            if (text(file).contains("abstract class " + name(file))) continue;
            assertThat(name(file)).matches(".*(Test|IT)");
            if (!name(file).endsWith("IT")) continue;
            assertThat(text(file.subpath(0, 2).resolve("pom.xml")))
                    .as("the pom of %s", file)
                    .contains("maven-failsafe-plugin");
        }
    }

    @Test
    void everyClassWithALongTestSaysWhatItCovers() {
        assertThat(matching(COVERS)).containsExactlyElementsOf(matching(Pattern.compile("(?m)^ *@LongTest\\b")));
    }

    @Test
    void everyPathThatIsCoveredExists() throws IOException {
        for (Path tagged : files) {
            if (!tagged.toString().matches(".*(Test\\.java|IT\\.java|\\.py|/[a-z]+)")) continue;
            String text = new String(Files.readAllBytes(ROOT.resolve(tagged)), ISO_8859_1);
            for (Matcher tag = COVERS.matcher(text); tag.find(); ) {
                for (Matcher quoted = QUOTED.matcher(tag.group(1)); quoted.find(); ) {
                    String path = "/" + quoted.group(1);
                    assertThat(files.stream().anyMatch(file -> ("/" + file).contains(path)))
                            .as("a file matches %s, which %s covers", path, tagged)
                            .isTrue();
                }
            }
        }
    }

    private static List<Path> matching(Pattern pattern) {
        return SOURCES.entrySet().stream()
                .filter(source -> pattern.matcher(source.getValue()).find())
                .map(Map.Entry::getKey)
                .toList();
    }

    private static List<String[]> rows(String file, String separator) throws IOException {
        return text(Path.of(file))
                .lines()
                .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                .map(line -> line.split(separator, -1))
                .toList();
    }

    private static String name(Path source) {
        return source.getFileName().toString().replaceFirst("\\.java$", "");
    }

    private static String text(Path file) throws IOException {
        return Files.readString(ROOT.resolve(file));
    }
}
