package io.binnacle.client.diagnosis;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The voters' hashes of their keys at one revision, as an observer has compared them.
 *
 * @param sides the names of the voters that were asked, grouped by their hash; empty if nothing was compared
 * @param voters how many the cluster has, asked or not
 * @param problem why nothing was compared; empty if something was
 */
public record HashCheck(long revision, List<List<String>> sides, int voters, String problem) {

    public HashCheck {
        sides = List.copyOf(sides);
    }

    /** The result if the hashes could not be had. */
    public static HashCheck failed(String problem) {
        return new HashCheck(0, List.of(), 0, problem);
    }

    public boolean differs() {
        return sides.size() > 1;
    }

    /** The voters that differ from a majority of all voters; empty if none does, or no majority agrees. */
    public List<String> outvoted() {
        if (sides.stream().noneMatch(this::isMajority)) return List.of();
        return sides.stream()
                .filter(side -> !isMajority(side))
                .flatMap(Collection::stream)
                .toList();
    }

    private boolean isMajority(List<String> side) {
        return side.size() > voters / 2;
    }

    /** The result in one clause. */
    public String text() {
        if (sides.isEmpty()) return "the keys were not compared: " + problem;
        String at = " at revision " + revision;
        if (!differs()) return String.join(", ", sides.getFirst()) + " have the same keys" + at;
        if (!outvoted().isEmpty()) {
            return "the keys of " + String.join(", ", outvoted()) + " differ from the majority's" + at;
        }
        return "the keys differ" + at + ", and no majority agrees: "
                + sides.stream().map(side -> String.join(", ", side)).collect(Collectors.joining(" against "));
    }
}
