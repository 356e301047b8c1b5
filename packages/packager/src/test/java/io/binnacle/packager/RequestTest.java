package io.binnacle.packager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RequestTest {
    private static Request parse(String script, String... words) throws PackagingFailure {
        return Request.parse(Path.of("checkout"), script, List.of(words));
    }

    @Test
    void aDirectoryMayFollowASpaceOrAnEqualsSign(@TempDir Path temp) throws PackagingFailure {
        Path prefix = temp.resolve("a=b c");
        assertThat(parse("install", "--prefix=" + prefix))
                .isEqualTo(parse("install", "--prefix", prefix.toString()))
                .isEqualTo(new Request.Install(Product.SERVER, prefix));
    }

    @Test
    void mistakesAreNamed(@TempDir Path temp) throws IOException {
        Path file = Files.createFile(temp.resolve("file"));
        assertThatThrownBy(() -> parse("build", "msi")).hasMessageContaining("unknown argument msi");
        assertThatThrownBy(() -> parse("build", "--out", "--trained")).hasMessage("--out needs a directory");
        assertThatThrownBy(() -> parse("build", "--out", file + "/x")).hasMessageContaining(file + " is not a dir");
        assertThatThrownBy(() -> parse("build", "--console", "--etcdbrctl")).hasMessageContaining("either");
        assertThatThrownBy(() -> parse("install")).hasMessageContaining("--prefix DIR");
        assertThatThrownBy(() -> parse("install", "--prefix=")).hasMessage("--prefix needs a directory");
        assertThatThrownBy(() -> parse("install", "--prefix=~/x")).hasMessageContaining("$HOME");
        assertThatThrownBy(() -> parse("install", "--prefix", temp + "/a:b")).hasMessageContaining("colon");
    }
}
