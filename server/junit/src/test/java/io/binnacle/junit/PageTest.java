package io.binnacle.junit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class PageTest {

    @Test
    void theTestOnThePageIsOneOfTheSamples() throws IOException {
        String sample = Files.readString(Path.of("../../samples/jetcd/src/test/java/sample/GreetingTest.java"));

        assertThat(Path.of("../../docs/embedding.md")).content().contains(sample.substring(sample.indexOf("import")));
    }
}
