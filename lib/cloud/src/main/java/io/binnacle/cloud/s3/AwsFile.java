package io.binnacle.cloud.s3;

import io.binnacle.base.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Amazon's config or credentials file, in the forms that its SDK for Go takes, and so etcd-backup-restore. The SDK for
 * Java misreads or refuses several of them. Immutable.
 */
final class AwsFile {
    private static final Pattern HEADING = Pattern.compile("\\[([^#;]*)]\\s*([#;].*)?");
    private static final Pattern COMMENT = Pattern.compile("(^|\\s)[#;].*");
    private static final Pattern QUOTED = Pattern.compile("^([\"'])((?:(?!\\1).)*)\\1$");

    private final Path file;
    private final Map<String, Map<String, String>> sections = new HashMap<>();
    /** The number of the first line that means nothing; 0 if there is none. */
    private int strayLine;

    /** Like the tools, this takes a file that does not exist for an empty one. */
    AwsFile(Path file) throws IOException {
        this.file = file;
        if (Files.isRegularFile(file)) read(TextFile.indented(file).lines().toList());
    }

    private void read(List<String> lines) throws IOException {
        Map<String, String> section = null;
        String group = "";
        for (int number = 1; number <= lines.size(); number++) {
            String raw = lines.get(number - 1).replaceAll("\\h", " "); // a web page has no-break spaces
            String line = COMMENT.matcher(raw).replaceFirst("").strip();
            String[] pair = line.split("[=:]", 2);
            if (line.startsWith("[")) {
                Matcher heading = HEADING.matcher(line);
                // Skipping it would give its keys to the profile above.
                if (!heading.matches()) throw malformed(number);
                section = sections.computeIfAbsent(
                        heading.group(1).strip().replaceFirst("\\s+", " "), unused -> new HashMap<>());
                group = "";
            } else if (section != null && pair.length == 2) {
                String name = pair[0].strip().toLowerCase(Locale.ROOT);
                String value = QUOTED.matcher(pair[1].strip()).replaceFirst("$2");
                boolean nested = !group.isEmpty() && Character.isWhitespace(raw.charAt(0));
                section.put(nested ? group + "." + name : name, value);
                if (!nested) group = value.isEmpty() ? name : "";
            } else if (!line.isEmpty() && strayLine == 0) {
                strayLine = number;
            }
        }
    }

    /** The settings under a heading. One that is indented below {@code s3 =} is named {@code s3.NAME}. */
    Map<String, String> section(String heading) {
        return Map.copyOf(sections.getOrDefault(heading, Map.of()));
    }

    /** Throws if a line was skipped, which may explain why something is missing. */
    void requireUnderstood() throws IOException {
        if (strayLine != 0) throw malformed(strayLine);
    }

    /** The line may hold a secret, so it is not quoted. */
    private IOException malformed(int line) {
        return new IOException(file + " is malformed: expected [PROFILE], or NAME = VALUE below one, on line " + line);
    }
}
