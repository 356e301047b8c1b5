package io.binnacle.etcd.metrics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The structure of a scrape, without its values. */
record Scrape(Map<String, Family> families) {

    /**
     * One metric.
     *
     * @param labels label names, excluding bucket and quantile labels
     * @param bounds upper bounds as written, excluding infinity; empty if there are no buckets
     */
    record Family(String name, String type, TreeSet<String> labels, List<String> bounds) {}

    static Scrape of(List<String> lines) {
        Map<String, Family> families = new LinkedHashMap<>();
        Family family = null;
        for (String line : lines) {
            String[] words = line.split(" ", 4);
            if (line.startsWith("# TYPE ")) {
                family = new Family(words[2], words[3], new TreeSet<>(), new ArrayList<>());
                families.put(words[2], family);
            }
            if (line.isEmpty() || line.startsWith("#") || family == null) continue;
            if (!line.startsWith(family.name())) throw new AssertionError(line + " in the family " + family.name());
            if (line.indexOf('{') < 0) continue;
            for (String label :
                    line.substring(line.indexOf('{') + 1, line.lastIndexOf('}')).split("(?<=\"),", -1)) {
                String name = label.substring(0, label.indexOf('='));
                String value = label.substring(label.indexOf('"') + 1, label.length() - 1);
                if (!name.equals("le") && !name.equals("quantile")) {
                    family.labels().add(name);
                } else if (name.equals("le")
                        && !value.equals("+Inf")
                        && !family.bounds().contains(value)) {
                    family.bounds().add(value);
                }
            }
        }
        return new Scrape(families);
    }

    /** Parses the labels of a table row. */
    static TreeSet<String> labels(String cell) {
        return Arrays.stream(cell.split(",", -1))
                .filter(name -> !name.equals("-"))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
