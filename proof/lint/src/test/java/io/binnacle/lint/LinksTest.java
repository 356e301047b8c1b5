package io.binnacle.lint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks the relative links of the Markdown pages, with anchors as GitHub derives them from headings. */
class LinksTest {

    private static final Pattern CODE_BLOCK = Pattern.compile("(?ms)^ *```.*?^ *```");
    private static final Pattern LINK = Pattern.compile("`[^`\\n]*`|]\\((?![a-z]+:)([^)#\\s]*)(?:#([^)\\s]*))?\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)");

    @Test
    void everyLinkInTheRepositoryLeadsToAFileAndAHeading() throws IOException {
        List<Path> pages = RepositoryFiles.files(Path.of("../..")).stream()
                .filter(file -> file.toString().endsWith(".md"))
                .toList();

        assertThat(pages).contains(Path.of("../../README.md"), Path.of("../../docs/operations/backup.md"));
        assertThat(brokenLinks(pages)).isEmpty();
    }

    @Test
    void aMissingFileOrHeadingIsFoundAndCodeIsPassedOver(@TempDir Path folder) throws IOException {
        Path page = Files.writeString(folder.resolve("a.md"), """
            # 5. Hear of `etcd`'s …
            ## Twice
            ## Twice
            [`a`](#5-hear-of-etcds-) [b](a.md#twice-1) [c](https://example.com/gone) [d](.) `e[0](gone)`
            ```
            # comment
            [f](gone)
            ```
            ![g](gone.svg) [h](a.md#comment) [i](#twice-2)
            """);

        assertThat(brokenLinks(List.of(page)))
                .containsExactly(page + ": ](gone.svg)", page + ": ](a.md#comment)", page + ": ](#twice-2)");
    }

    private static List<String> brokenLinks(List<Path> pages) throws IOException {
        List<String> broken = new ArrayList<>();
        for (Path page : pages) {
            for (MatchResult link : LINK.matcher(prose(page)).results().toList()) {
                if (link.group(1) == null) continue; // a span of code
                Path target = link.group(1).isEmpty() ? page : page.resolveSibling(link.group(1));
                boolean found = Files.exists(target)
                        && (link.group(2) == null || anchors(target).contains(link.group(2)));
                if (!found) broken.add(page + ": " + link.group());
            }
        }
        return broken;
    }

    private static Set<String> anchors(Path page) throws IOException {
        Set<String> anchors = new HashSet<>();
        for (MatchResult heading : HEADING.matcher(prose(page)).results().toList()) {
            String anchor = heading.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .replace(' ', '-');
            String unique = anchor;
            for (int repeat = 1; !anchors.add(unique); repeat++) unique = anchor + "-" + repeat;
        }
        return anchors;
    }

    private static String prose(Path page) throws IOException {
        return CODE_BLOCK.matcher(Files.readString(page)).replaceAll("");
    }
}
