package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.Texts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What several proofs need lies in a shared package, so that each proof can be read and changed alone. */
final class PackagesTest {
    /** Every other package is a proof's. */
    private static final Set<String> SHARED = Set.of("process", "wire", "client", "history", "cluster");

    private static final Pattern USE = Pattern.compile("io\\.binnacle\\.prove\\.([a-z]+)\\.");

    @Test
    void noPackageUsesThatOfAProof() throws IOException {
        Path root = Repository.root().resolve("proof/prove/src/main/java/io/binnacle/prove");
        try (Stream<Path> files = Files.find(root, 2, (file, found) -> found.isRegularFile())) {
            assertThat(files.map(root::relativize).filter(file -> file.getNameCount() == 2))
                    .isNotEmpty()
                    .allSatisfy(file -> assertThat(USE.matcher(Texts.read(root.resolve(file)))
                                    .results()
                                    .map(use -> use.group(1)))
                            .allMatch(used -> SHARED.contains(used) || file.startsWith(used)));
        }
    }
}
