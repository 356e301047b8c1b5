package io.binnacle.base;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TextFileTest {
    @Test
    void aByteOrderMarkIsDropped(@TempDir Path temp) throws IOException {
        Path file = Files.writeString(temp.resolve("password"), "\uFEFF pässword\r\n");
        assertThat(TextFile.indented(file)).isEqualTo(" pässword\r\n");
        assertThat(TextFile.read(file)).isEqualTo("pässword");
    }

    @ParameterizedTest
    @CsvSource({"UTF-16, password", "x-UTF-16LE-BOM, password", "UTF-16LE, password", "ISO-8859-1, pässword"})
    void anotherEncodingIsNamedAndNotMisread(Charset charset, String text, @TempDir Path temp) throws IOException {
        Path file = Files.writeString(temp.resolve("password"), text, charset);
        assertThatThrownBy(() -> TextFile.read(file))
                .hasMessage(file + " is not UTF-8 text; if it is UTF-16 or Latin-1, save it as UTF-8");
    }
}
