package io.binnacle.tally;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TallyTest {
    private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");
    private static final String PASSED = "<testcase name='a' classname='A'/>";
    private static final String FAILED = "<testcase name='f' classname='A'><failure message='no'/></testcase>";
    private static final String WITHOUT_DATA = """
        <testcase name='d' classname='A'>
          <skipped><![CDATA[org.opentest4j.TestAbortedException: absent: the data
            at A.d(A.java:1)]]></skipped>
        </testcase>\
        """;

    private final Path root;

    TallyTest(@TempDir Path root) {
        this.root = root;
    }

    private Path write(String name, String text) throws IOException {
        Path file = root.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Path report(String module, String plugin, String cases) throws IOException {
        return write(module + "/target/" + plugin + "-reports/TEST-A.xml", "<testsuite>" + cases + "</testsuite>");
    }

    @Test
    void allModulesAreSummedAndSkippedTestsAreGroupedByReason() throws IOException {
        report("lib/a", "surefire", PASSED + WITHOUT_DATA + """
            <testcase name='b' classname='A'><system-out><![CDATA[<failure/>]]></system-out></testcase>
            <testcase name='c' classname='A'><skipped message='Variable [X] is not set ==> long'/></testcase>
            <testcase name='e' classname='A'>
              <skipped>org.opentest4j.TestAbortedException: Assumption failed: needs root</skipped>
            </testcase>\
            """);
        report("proof/b", "failsafe", PASSED + "<testcase name='c' classname='B'><skipped message='long'/></testcase>");

        Tally tally = new Tally(root, START);

        assertThat(tally.lines())
                .containsExactly(
                        "Tests: 3 passed, 0 failed, 4 skipped",
                        "     2 skipped: long",
                        "     1 skipped: absent: the data",
                        "     1 skipped: needs root");
        assertThat(tally.succeeded()).isTrue();
    }

    @Test
    void aSkipThatOnlyTheNotesHaveIsAddedAndOneThatBothHaveCountsOnce() throws IOException {
        report("lib/a", "surefire", WITHOUT_DATA);
        write("lib/a/target/skipped/1", "absent: the data\nabsent: the data\n");

        assertThat(new Tally(root, START).lines()).endsWith("     2 skipped: absent: the data");
    }

    @Test
    void failuresAndErrorsAreNamedAndAreNoSuccess() throws IOException {
        report("lib/a", "surefire", PASSED + FAILED + "<testcase name='e' classname='A'><error/></testcase>");

        Tally tally = new Tally(root, START);

        assertThat(tally.lines())
                .containsExactly("Tests: 1 passed, 2 failed, 0 skipped", "       failed: A.e", "       failed: A.f");
        assertThat(tally.succeeded()).isFalse();
    }

    @Test
    void reportsOfAnEarlierBuildDoNotCountAndNoTestIsNoSuccess() throws IOException {
        Files.setLastModifiedTime(report("lib/a", "surefire", PASSED), FileTime.from(START.minusSeconds(1)));

        Tally tally = new Tally(root, START);

        assertThat(tally.lines()).containsExactly("Tests: 0 passed, 0 failed, 0 skipped");
        assertThat(tally.succeeded()).isFalse();
    }

    @Test
    void whatATestPrintedCannotSpoilItsReport() throws IOException {
        String printed = Character.toString(0) + Character.toString(0xFFFF);
        report(
                "lib/a",
                "surefire",
                "<testcase name='a' classname='A'><system-out>" + printed + "</system-out></testcase>");

        assertThat(new Tally(root, START).succeeded()).isTrue();
    }

    @Test
    void aReportThatIsCutShortIsAnError() throws IOException {
        write("lib/a/target/surefire-reports/TEST-A.xml", "<testsuite>" + PASSED);

        assertThatThrownBy(() -> new Tally(root, START)).hasMessageContaining("TEST-A.xml is malformed");
    }
}
