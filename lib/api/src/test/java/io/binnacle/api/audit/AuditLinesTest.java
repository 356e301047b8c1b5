package io.binnacle.api.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class AuditLinesTest {
    private static List<String> read(String text) throws IOException {
        List<String> lines = new ArrayList<>();
        AuditLines.read(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)), lines::add);
        return lines;
    }

    @Test
    void aFileWithoutLineBreaksTakesBoundedMemory() throws IOException {
        List<String> lines = read("a\n" + "\0".repeat(9 << 20) + "b\nc");

        assertThat(lines).map(String::trim).containsExactly("a", "b", "c");
        assertThat(lines.get(1).length()).isLessThan(5 << 20);
    }

    @Test
    void partsWithoutAnEndTakeBoundedMemory() throws IOException {
        String part = "T stdout P " + "x".repeat(16 << 10) + "\n";

        assertThat(read(part.repeat(600) + "T stdout F end").getFirst().length())
                .isLessThan(5 << 20);
    }

    @ParameterizedTest
    @ValueSource(strings = {"\n", "\r\n"})
    void theCriPartsOfALineAreJoinedPastTheOtherStream(String lineBreak) throws IOException {
        String log = """
            2030-01-01T00:00:00.000000001Z stdout P {"key":"a\s
            2030-01-01T00:00:00.000000002Z stderr F a warning
            2030-01-01T00:00:00.000000003Z stdout P:more  b"}
            2030-01-01T00:00:00.000000004Z stdout F
            2030-01-01T01:00:00.000000005+01:00 stdout F next
            """;

        assertThat(read(log.replace("\n", lineBreak))).containsExactly("{\"key\":\"a  b\"}", "next");
    }

    @Test
    void dockersPartsOfALineAreJoinedPastTheOtherStream() throws IOException {
        assertThat(read("""
            {"log":"{\\"key\\":\\"\\u003ca","stream":"stdout","time":"2030-01-01T00:00:00Z"}
            {"log":"a warning\\n","stream":"stderr","time":"2030-01-01T00:00:00Z"}
            {"log":"b\\"}\\n","stream":"stdout","attrs":{"tag":"etcd"},"time":"2030-01-01T00:00:00Z"}
            """)).containsExactly("{\"key\":\"<ab\"}\n");
    }

    @Test
    void thePartsAroundADamagedOneAreNotJoined() throws IOException {
        assertThat(read("""
            {"log":"first","stream":"stdout"}
            {"log":"sec
            {"log":"third\\n","stream":"stdout"}
            """)).containsExactly("third\n");
    }
}
