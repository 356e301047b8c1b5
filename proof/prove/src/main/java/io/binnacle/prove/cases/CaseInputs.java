package io.binnacle.prove.cases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads the command lines of one folder of cases. Stateless. */
final class CaseInputs {
    private CaseInputs() {}

    /** The lines of each case, by its name. A case has its own arguments and the other lines of its paragraph. */
    static Map<String, List<String>> read(Path file, String folder) throws IOException {
        Map<String, List<String>> cases = new LinkedHashMap<>();
        for (String paragraph : Files.readString(file).split("\n\n", -1)) {
            List<String> common = paragraph
                    .lines()
                    .filter(line -> !line.matches("(case|#) .*"))
                    .toList();
            for (String line :
                    paragraph.lines().filter(line -> line.startsWith("case ")).toList()) {
                String[] words = line.split(" ", 3);
                List<String> lines = new ArrayList<>(common);
                lines.add("argv " + words[2]);
                if (cases.put(folder + "/" + words[1], lines) != null) {
                    throw new IOException(file + " has two cases named " + words[1]);
                }
            }
        }
        return cases;
    }
}
