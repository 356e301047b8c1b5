package io.binnacle.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class TextFileTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void aByteOrderMarkChoosesTheEncodingAndIsDropped(Charset charset, @TempDir Path temp) throws IOException {
        Path file = Files.writeString(temp.resolve("password"), "\uFEFF pässword\r\n", charset);
        assertThat(TextFile.indented(file)).isEqualTo(" pässword\r\n");
        assertThat(TextFile.read(file)).isEqualTo("pässword");
    }
}
