package io.binnacle.prove.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ManualTest {
    @Test
    void theScenariosRunExactlyTheNamedBlocks() throws IOException {
        Pattern use = Pattern.compile("\\.follow\\(\"([^\"]+)\"");
        try (Stream<Path> sources =
                Files.list(Repository.root().resolve("proof/prove/src/main/java/io/binnacle/prove/kubernetes"))) {
            assertThat(sources.flatMap(source -> use.matcher(Texts.read(source)).results())
                            .map(found -> found.group(1)))
                    .hasSameElementsAs(Site.MANUAL.names());
        }
    }
}
