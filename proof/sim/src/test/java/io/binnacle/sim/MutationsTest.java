package io.binnacle.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Skip;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * The patches in {@code proof/sim/mutations} silently go stale when the code they apply to changes. Whether the
 * checkers they name detect them is left to {@code bin/prove}.
 */
class MutationsTest {

    @Test
    void everyMutationStillAppliesToTheSources() throws Exception {
        Path root = Path.of("../..").toRealPath();
        if (!Files.exists(root.resolve(".git"))) throw Skip.absent("the history of a git clone");
        try (Stream<Path> files = Files.list(root.resolve("proof/sim/mutations"))) {
            List<Path> patches = files.filter(file -> file.toString().endsWith(".patch"))
                    .sorted()
                    .toList();
            assertThat(patches).hasSizeGreaterThanOrEqualTo(15);
            int endToEnd = 0;
            for (Path patch : patches) {
                assertThat(check(root, patch)).as("%s", patch.getFileName()).isEmpty();
                Mutation mutation = Mutation.read(patch);
                TestMethod test = mutation.test();
                if (test != null) {
                    Path source = root.resolve(test.module())
                            .resolve("src/test/java/" + test.type().replace('.', '/') + ".java");
                    assertThat(source).content().contains("void " + test.method() + "()");
                } else if (mutation.command() == null) {
                    assertThat(mutation.foundBy())
                            .as("the one checker of %s", mutation.name())
                            .matches("[a-z]+");
                }
                if (mutation.endToEnd()) endToEnd++;
            }
            assertThat(endToEnd).as("mutations that clients alone must notice").isGreaterThanOrEqualTo(10);
        }
    }

    private static String check(Path root, Path patch) throws IOException, InterruptedException {
        Process git = new ProcessBuilder("git", "apply", "--check", patch.toString())
                .directory(root.toFile())
                .redirectErrorStream(true)
                .start();
        String said = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return git.waitFor() == 0 ? "" : said + " (mend the patch with the change that broke it)";
    }
}
