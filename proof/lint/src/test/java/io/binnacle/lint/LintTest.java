package io.binnacle.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class LintTest {
    @Test
    void anUnformattedFileIsReportedUntilItIsFormatted(@TempDir Path root) throws IOException {
        Path file = Files.createDirectories(root.resolve("lib/a/src/main")).resolve("A.java");
        Files.writeString(file, "import a.B; class A { void f() { if (a) { b(); } if (a) b(); } }");
        Lint lint = new Lint(root, List.of(root));

        assertThat(lint.layout(false)).singleElement().asString().contains("A.java:1: not formatted");
        assertThat(lint.layout(true)).isEmpty();

        assertThat(lint.layout(false)).isEmpty();
        assertThat(file).hasContent("""
            class A {
                void f() {
                    if (a) {
                        b();
                    }
                    if (a) b();
                }
            }
            """);
    }

    @Test
    void eachLimitIsReportedWithItsLine() {
        String text = "class A {\n/** See gone.md. */\nvoid f() {" + "\n".repeat(60) + "}\n" + " ".repeat(121)
                + "\n".repeat(437) + "}";

        assertThat(Tidy.check(Source.parse(text), _ -> false))
                .containsExactly(
                        "1: the file has 501 lines, over 500",
                        "3: f has 61 lines, over 60",
                        "2: cites gone.md, which is not in the repository",
                        "64: wider than 120 columns");
    }

    @Test
    void errorProneAndNullAwayBothRun(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("A.java"), """
            package a;
            @org.jspecify.annotations.NullMarked
            class A { String f() { int idle = 1; return null; } }
            """);

        assertThat(String.join("\n", BugPatterns.check(List.of(file), System.getProperty("java.class.path"), 21)))
                .contains("[NullAway]", "[UnusedVariable]");
    }
}
